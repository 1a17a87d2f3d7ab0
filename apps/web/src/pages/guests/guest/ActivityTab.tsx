import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { q, toApiError, useHasOwnGuests, useNow } from '../../../api/index.ts'
import { ErrorNotice, isAway, useClusterId } from '../../../cluster/index.ts'
import { formatMoment } from '../../../format/index.ts'
import { HistorySection } from '../../../history/index.ts'
import { loadVersionTexts, useSpeech, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { RunResult } from '../../../runs/index.ts'
import { Entries, LateTexts, Loading, Quote, RunTexts, Section } from '../../../ui/index.ts'
import { useFresh, VersionEntry } from '../../../versions/index.ts'
import { RunTitle } from './RunTitle.tsx'
import { TasksSection } from './TasksSection.tsx'
import { useGuestRuns } from './use-guest.ts'

const shownAtMost = 5

export function ActivityTab({ guest }: { guest: GuestRow }) {
  const hasOwnGuests = useHasOwnGuests(useClusterId())
  return (
    <div>
      <Changes guest={guest} />
      {!hasOwnGuests && <Versions guest={guest} />}
      {!isAway(guest) && <TasksSection guest={guest} />}
      {!hasOwnGuests && !guest.template && <HistorySection kind="guest" id={guest.id} />}
    </div>
  )
}

/** The changes that were made through Steward. */
function Changes({ guest }: { guest: GuestRow }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const runs = useGuestRuns(guest).toSorted((a, b) => b.id - a.id)
  if (runs.length === 0) return null
  return (
    <Section label={t('guestSettings:changes')}>
      <RunTexts fallback={<Loading rows={Math.min(runs.length, shownAtMost)} />}>
        <ul className="text-sm">
          {runs.slice(0, shownAtMost).map((run) => (
            <li key={run.id} className="flex min-h-9.5 flex-wrap items-center gap-x-3 border-t border-line py-1">
              <time className="min-w-23 text-ink-3 tabular-nums">{formatMoment(run.startedAt, locale, now)}</time>
              <span className="me-auto min-w-0 wrap-anywhere">
                <RunTitle run={run} />{' '}
                <span className="text-ink-3">
                  · <Quote text={run.user} max={40} />
                </span>
              </span>
              <RunResult run={run} />
            </li>
          ))}
        </ul>
      </RunTexts>
    </Section>
  )
}

/** The changes of its settings, wherever they were made. */
function Versions({ guest: { id } }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const found = useFresh(
    (fresh) => q('readVersions', { params: { cluster, kind: 'guest' }, query: { id, ...fresh } }),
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
      <LateTexts load={loadVersionTexts} fallback={<Loading rows={1} />}>
        {found.data === undefined ? (
          found.error ? (
            <ErrorNotice error={toApiError(found.error)} onAgain={() => void found.refetch()} />
          ) : (
            <Loading rows={1} />
          )
        ) : versions.length === 0 ? (
          <NoVersions isRead={found.data !== null} />
        ) : (
          <Entries>
            {versions.slice(0, shownAtMost).map((version) => (
              <VersionEntry
                key={version.id}
                version={{ ...version, kind: 'guest', subject: id, settings }}
                named={false}
              />
            ))}
          </Entries>
        )}
      </LateTexts>
    </Section>
  )
}

function NoVersions({ isRead }: { isRead: boolean }) {
  const t = useT()
  return <p className="text-sm text-ink-2">{t(isRead ? 'versions:none' : 'versions:notRead')}</p>
}
