import type { TemplateClone, TemplateOrigin, TemplateRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery, useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { daysBetween, formatAge, formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { CopyButton, Disclosure, UntrustedText, StatusLabel, UnknownValue } from '../../ui/index.ts'

type Props = { row: TemplateRow }

/** The template's origin, marked where it is a guess. */
export function TemplateOriginText({ row: { origin, unread } }: Props) {
  const t = useT()
  if (unread !== null) return <UnknownValue why={t(`templates:unread-${unread}`)} />
  if (!origin) return <UnknownValue why={t('templates:noOrigin')} />
  const { name, build, by } = origin
  return (
    <>
      <UntrustedText text={name} max={80} />
      <span className="block text-xs text-ink-3">
        {build === null ? t(`templates:${notInNotes[by]}`) : <UntrustedText text={build} max={60} />}
      </span>
      {(origin.source !== null || origin.sum !== null) && <Proof origin={origin} />}
    </>
  )
}

function Proof({ origin: { source, sum } }: { origin: TemplateOrigin }) {
  const t = useT()
  return (
    <Disclosure summary={<span className="text-xs text-ink-2">{t(sum ? 'templates:sum' : 'templates:source')}</span>}>
      {source !== null && (
        <span className="font-mono text-xs wrap-anywhere">
          <UntrustedText text={source} max={400} />
        </span>
      )}
      {sum && (
        <span className="text-xs">
          {sum.algorithm.toUpperCase()} <span className="font-mono wrap-anywhere">{sum.value}</span>{' '}
          <CopyButton text={sum.value} />
        </span>
      )}
    </Disclosure>
  )
}

const notInNotes = { words: 'guessed', guest: 'fromGuest', address: 'noBuild', notes: 'noBuild' } as const

/**
 * Shows whether a newer image exists. The vendor is only queried for shown rows, and the server caches its response.
 */
export function NewerImageNote({ row: { origin } }: Props) {
  const t = useT()
  if (origin?.by === 'guest') return <span className="text-ink-3">{t('templates:news-guest')}</span>
  if (!origin?.image) return <UnknownValue why={t('templates:news-unknown')} />
  return <Asked origin={origin} image={origin.image} />
}

function Asked({ origin: { build, sum }, image }: { origin: TemplateOrigin; image: string }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const cluster = useClusterId()
  const query = { ...(build !== null && { build }), ...(sum && { sum: sum.value }) }
  const news = useQuery({
    ...apiQuery('readImageNews', { params: { cluster, image }, query }),
    staleTime: 5 * 60_000,
  })
  if (news.isPending) return <StatusLabel mark="busy">{t('templates:asking')}</StatusLabel>
  if (!news.data) return <UnknownValue why={t('templates:news-unknown')} />
  const { state, build: newest, askedAt, trouble } = news.data
  if (trouble) return <UnknownValue why={translateRunMessage(t, trouble)} />
  const asked = (
    <span className="block text-xs text-ink-3">
      {t('templates:askedAgo', { age: formatAge(Math.max(1, now - askedAt), locale) })}
    </span>
  )
  if (state === 'newest')
    return (
      <>
        <StatusLabel mark="ok">{t('templates:news-newest')}</StatusLabel>
        {asked}
      </>
    )
  if (state === 'unknown')
    return (
      <UnknownValue
        why={newest === null ? t('templates:news-unknown') : t('templates:news-compare', { build: newest })}
      />
    )
  return (
    <>
      <StatusLabel mark="notice" tone="notice" wrap>
        {newest === null ? t('templates:news-outdated') : t('templates:news-build', { build: newest })}
      </StatusLabel>
      {asked}
    </>
  )
}

export function TemplateAge({ row: { createdAt } }: Props) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (createdAt === null) return <span className="text-ink-3">?</span>
  // Notes contain the day but not the time, so calendar days are counted.
  const days = daysBetween(createdAt, now)
  return (
    <span title={formatDay(createdAt, locale, now)}>
      {days < 1
        ? t('templates:today')
        : days === 1
          ? t('templates:yesterday')
          : formatAge(Math.max(days, 2) * 86_400, locale)}
    </span>
  )
}

const shownAtMost = 3

/** A template's clones. Linked clones prevent its removal. */
export function TemplateClones({ row: { clones }, unreadGuests }: Props & { unreadGuests: number }) {
  const t = useT()
  if (clones.length === 0 && unreadGuests > 0) return <UnknownValue why={t('templates:clonesUnread')} />
  if (clones.length === 0) return <span className="text-ink-3">{t('templates:noClones')}</span>
  const ways = (['linked', 'full', 'unknown'] as const).flatMap((how) => {
    const count = clones.filter((clone) => clone.how === how).length
    return count === 0 ? [] : [t(`templates:count-${how}`, { count })]
  })
  return (
    <>
      {ways.join(', ')}
      <span className="block text-xs">
        {clones.slice(0, shownAtMost).map((clone, at) => (
          <span key={clone.vmid}>
            {at > 0 && ', '}
            <CloneLink clone={clone} />
          </span>
        ))}
        {clones.length > shownAtMost && ` … ${t('templates:moreClones', { count: clones.length - shownAtMost })}`}
      </span>
    </>
  )
}

function CloneLink({ clone: { vmid, name } }: { clone: TemplateClone }) {
  const cluster = useClusterId()
  return (
    <Link {...paths.guest(cluster, String(vmid))} className="link">
      <UntrustedText text={name ?? String(vmid)} max={40} />
    </Link>
  )
}
