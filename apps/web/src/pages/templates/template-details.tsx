import type { TemplateClone, TemplateOrigin, TemplateRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { apiQuery, useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { daysBetween, formatAge, formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink, CopyButton, Disclosure, UntrustedText, StatusLabel, UnknownValue } from '../../ui/index.ts'
import { buildDayOf } from './build-day.ts'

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
export function NewerImageNote({ row: { id, kind, origin } }: Props) {
  const t = useT()
  if (origin?.by === 'guest') return <span className="text-ink-3">{t('templates:news-guest')}</span>
  if (!origin?.image) return <UnknownValue why={t('templates:news-unknown')} />
  return <Asked origin={origin} image={origin.image} rebuild={kind === 'qemu' && <Rebuild id={id} />} />
}

function Rebuild({ id }: { id: string }) {
  const t = useT()
  const cluster = useClusterId()
  if (!useOfferedRunbooks().has('template-create')) return null
  return (
    <span className="block pt-1.5">
      <ButtonLink size="small" data-apart {...paths.askRun(cluster, { runbook: 'template-create', from: id })}>
        {t('templates:rebuild')}
      </ButtonLink>
    </span>
  )
}

function Asked({
  origin: { build, sum },
  image,
  rebuild,
}: {
  origin: TemplateOrigin
  image: string
  rebuild: ReactNode
}) {
  const { t, locale } = useLocale()
  const now = useNow()
  const cluster = useClusterId()
  const query = { ...(build !== null && { build }), ...(sum && { sum: sum.value }) }
  const news = useQuery({
    ...apiQuery('readImageNews', { params: { cluster, image }, query }),
    // Steward only contacts the vendor when the user asks.
    enabled: false,
  })
  if (news.isFetching) return <StatusLabel mark="busy">{t('templates:asking')}</StatusLabel>
  if (news.isError) return <UnknownValue why={t('templates:news-unknown')} />
  if (!news.data)
    return (
      <button type="button" className="link-action tap relative" onClick={() => void news.refetch()}>
        {t('templates:ask')}
      </button>
    )
  const { state, build: newest, askedAt, trouble } = news.data
  if (trouble) return <UnknownValue why={translateRunMessage(t, trouble)} />
  const builtAt = buildDayOf(newest)
  const day = builtAt === null ? null : formatDay(builtAt, locale, now)
  const selected = (
    <span className="block text-xs text-ink-3">
      {t('templates:askedAgo', { age: formatAge(Math.max(1, now - askedAt), locale) })}
    </span>
  )
  if (state === 'newest')
    return (
      <>
        <StatusLabel mark="ok">{t('templates:news-newest')}</StatusLabel>
        {selected}
      </>
    )
  if (state === 'unknown')
    return (
      <UnknownValue
        why={newest === null ? t('templates:news-unknown') : t('templates:news-compare', { build: day ?? newest })}
      />
    )
  return (
    <>
      <StatusLabel mark="notice" tone="notice" wrap>
        {day === null ? t('templates:news-outdated') : t('templates:news-day', { day })}
      </StatusLabel>
      {rebuild}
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

const maxShown = 3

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
        {clones.slice(0, maxShown).map((clone, at) => (
          <span key={clone.vmid}>
            {at > 0 && ', '}
            <CloneLink clone={clone} />
          </span>
        ))}
        {clones.length > maxShown && ` … ${t('templates:moreClones', { count: clones.length - maxShown })}`}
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
