import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { apiQuery, useSeesOnlyOwnGuests, useNow } from '../../../api/index.ts'
import { isOnUnreachableNode, useClusterId, QueryBoundary } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { HistorySection } from '../../../history/index.ts'
import { loadVersionStrings, useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { RunResult } from '../../../runs/index.ts'
import { Entries, WithLazyStrings, Loading, UntrustedText, WithRunStrings, Section } from '../../../ui/index.ts'
import { useFreshVersionsQuery, VersionEntry } from '../../../versions/index.ts'
import { RunTitle } from './RunTitle.tsx'
import { TasksSection } from './TasksSection.tsx'
import { useGuestRuns } from './use-guest.ts'

const maxShown = 5

export function ActivityTab({ guest }: { guest: GuestRow }) {
  const hasOwnGuests = useSeesOnlyOwnGuests(useClusterId())
  return (
    <div>
      <Changes guest={guest} />
      {!hasOwnGuests && <Versions guest={guest} />}
      {!isOnUnreachableNode(guest) && <TasksSection guest={guest} />}
      {!hasOwnGuests && !guest.template && <HistorySection kind="guest" id={guest.id} />}
    </div>
  )
}

/** The changes that were made through Steward. */
function Changes({ guest }: { guest: GuestRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const runs = useGuestRuns(guest).toSorted((a, b) => b.id - a.id)
  if (runs.length === 0) return null
  return (
    <Section label={t('guestSettings:changes')}>
      <WithRunStrings fallback={<Loading rows={Math.min(runs.length, maxShown)} />}>
        <ul className="text-sm">
          {runs.slice(0, maxShown).map((run) => (
            <li key={run.id} className="flex min-h-9.5 flex-wrap items-center gap-x-3 border-t border-line py-1">
              <time className="min-w-23 text-ink-3 tabular-nums">{formatDateTime(run.startedAt, locale, now)}</time>
              <span className="me-auto min-w-0 wrap-anywhere">
                <RunTitle run={run} />{' '}
                <span className="text-ink-3">
                  · <UntrustedText text={run.user} max={40} />
                </span>
              </span>
              <RunResult run={run} />
            </li>
          ))}
        </ul>
      </WithRunStrings>
    </Section>
  )
}

/** The changes of its settings, wherever they were made. */
function Versions({ guest: { id } }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const found = useFreshVersionsQuery(
    (fresh) => apiQuery('readVersions', { params: { cluster, kind: 'guest' }, query: { id, ...fresh } }),
    30_000,
  )
  const { versions = [], settings = {} } = found.data ?? {}
  const all = (
    <Link {...paths.versions(cluster, 'guest', id)} className="link-action tap">
      {t('guestSettings:allVersions')}
    </Link>
  )
  return (
    <Section label={t('node:versions')} action={all}>
      <WithLazyStrings load={loadVersionStrings} fallback={<Loading rows={1} />}>
        {found.data === undefined ? (
          <QueryBoundary query={found} rows={1} />
        ) : versions.length === 0 ? (
          <NoVersions isRead={found.data !== null} />
        ) : (
          <Entries>
            {versions.slice(0, maxShown).map((version) => (
              <VersionEntry
                key={version.id}
                version={{ ...version, kind: 'guest', subject: id, settings }}
                named={false}
              />
            ))}
          </Entries>
        )}
      </WithLazyStrings>
    </Section>
  )
}

function NoVersions({ isRead }: { isRead: boolean }) {
  const t = useT()
  return <p className="text-sm text-ink-2">{t(isRead ? 'versions:none' : 'versions:notRead')}</p>
}
