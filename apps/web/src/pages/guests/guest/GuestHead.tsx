import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useHasOwnGuests, useMayOpen, useNow } from '../../../api/index.ts'
import { guestState, useClusterId } from '../../../facts/index.ts'
import { formatDuration } from '../../../format/index.ts'
import { useSpeech, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { Badge, ButtonLink, CopyButton, Crumbs, Icon, inSentence, PageHead, Quote, State } from '../../../ui/index.ts'
import { VersionsLink } from '../../../versions/index.ts'

export function GuestHead({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const hasConsole = useMayOpen('consoles', cluster)
  const hasOwnGuests = useHasOwnGuests(cluster)
  const name = guest.name ?? guest.id
  return (
    <>
      <Crumbs label={t('guest:title')}>
        {hasOwnGuests ? (
          <Link {...paths.ownGuests(cluster)}>{t('guests:mine')}</Link>
        ) : (
          <>
            <Link {...paths.guests(cluster)}>{t('guests:title')}</Link>
            <Icon name="right" size={12} />
            <Link {...paths.node(cluster, guest.node)}>
              <Quote text={guest.node} max={63} />
            </Link>
          </>
        )}
        <Icon name="right" size={12} />
        <span>{guest.id}</span>
        <CopyButton text={guest.id} />
      </Crumbs>
      <PageHead
        title={inSentence(name, 63)}
        size="headline"
        lead={<Facts guest={guest} />}
        aside={
          <span className="inline-flex flex-wrap gap-2">
            {hasConsole && guest.state === 'running' && (
              <ButtonLink {...paths.console(cluster, guest.id)}>
                <Icon name="pc" size={14} />
                {t('console:open')}
              </ButtonLink>
            )}
            {!hasOwnGuests && (
              <>
                <VersionsLink of="guest" id={guest.id} />
              </>
            )}
          </span>
        }
      >
        <span className="wrap-anywhere">
          <Quote text={name} max={63} />
        </span>
      </PageHead>
    </>
  )
}

function Facts({ guest }: { guest: GuestRow }) {
  const t = useT()
  const hasOwnGuests = useHasOwnGuests(useClusterId())
  const words = guestState(guest, t)
  const kind = t(guest.kind === 'qemu' ? 'facts:kindQemu' : 'facts:kindLxc')
  const flagged = words.tone === 'critical' || words.tone === 'warn' || words.tone === 'unknown' ? words.tone : null
  return (
    <p className="text-sm text-ink-2 flex flex-wrap items-center gap-x-4 gap-y-1.5">
      {flagged ? (
        <Badge kind={flagged}>
          <Quote text={words.word} max={60} />
        </Badge>
      ) : (
        <State mark={words.mark} tone={words.tone}>
          <Quote text={words.word} max={60} />
        </State>
      )}
      {words.reason !== null && (
        <span>
          <Quote text={words.reason} max={160} />
        </span>
      )}
      <span>{hasOwnGuests ? kind : t('guest:kindOn', { kind, node: inSentence(guest.node) })}</span>
      {guest.runsSteward && <Badge kind="ok">{t('guests:stewardWhy')}</Badge>}
      {guest.startedAt !== null && guest.unknown === null && <UpSince since={guest.startedAt} />}
    </p>
  )
}

function UpSince({ since }: { since: number }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  return <span>{t('guest:upFor', { age: formatDuration(now - since, locale) })}</span>
}
