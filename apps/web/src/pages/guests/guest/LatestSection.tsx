import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../../api/index.ts'
import { taskStateDisplay, useClusterId } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { RunFollowUp, confirmRun } from '../../../runs/index.ts'
import { sanitizeInlineName, Loading, UntrustedText, WithRunStrings, Section, StatusLabel } from '../../../ui/index.ts'
import { RunTitle } from './RunTitle.tsx'
import { type GuestEvent, pveTaskStateOf, useGuestEvents } from './use-events.ts'
import { useMayRun } from './use-guest.ts'

const maxShown = 5

export function LatestSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { events, isLoading, isComplete } = useGuestEvents(guest)
  // Nightly backups would push everything else out of the list.
  const backup = events.find(({ key }) => key.startsWith('backup'))
  const latest = events.filter((event) => event === backup || !event.key.startsWith('backup')).slice(0, maxShown)
  const all = (
    <Link {...paths.guest(cluster, guest.id, 'activity')} className="link-action tap">
      {t('guestSettings:allActivity')}
    </Link>
  )
  return (
    <Section label={t('guestSettings:latest')} action={all} bare>
      {isLoading ? (
        <Loading rows={3} />
      ) : (
        <ul className="text-sm">
          {latest.map((event) => (
            <Event key={event.key} event={event} />
          ))}
          {(latest.length === 0 || !isComplete) && (
            <li className="border-t border-line py-2 text-ink-3">
              {t(isComplete ? 'guestSettings:nothingYet' : 'guestSettings:tasksUnread')}
            </li>
          )}
        </ul>
      )}
    </Section>
  )
}

function Event({ event: { time, text, user, task, run, undo } }: { event: GuestEvent }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const mayRun = useMayRun()
  const state = task && pveTaskStateOf(task)
  const display =
    state && state !== 'ok' && taskStateDisplay({ state, exit: task.status ?? null, unconfirmed: false }, t)
  return (
    <li className="flex min-h-8.5 items-center gap-3 border-t border-line py-1 touch:min-h-touch">
      <time className="w-23 flex-none text-ink-3 tabular-nums zh:w-28">{formatDateTime(time, locale, now)}</time>
      <span className="flex min-w-0 flex-1 flex-wrap items-center gap-x-2 wrap-anywhere">
        {task ? (
          <Link {...paths.task(cluster, task.upid)} className="tap hover:underline">
            {text}
          </Link>
        ) : run ? (
          <WithRunStrings>
            <RunTitle run={run} />
            <RunFollowUp run={run} />
          </WithRunStrings>
        ) : (
          <UntrustedText text={text} max={160} />
        )}
        {display && (
          <StatusLabel mark={display.mark} tone={display.tone}>
            {display.word}
          </StatusLabel>
        )}
        {undo && mayRun(undo.runbook) && (
          <button
            type="button"
            className="link-action tap cursor-pointer"
            aria-label={t('guestSettings:verbOf', {
              verb: t('guestSettings:undo'),
              label: sanitizeInlineName(text, 80),
            })}
            onClick={() => confirmRun(cluster, undo, t('guestSettings:undo'))}
          >
            {t('guestSettings:undo')}
          </button>
        )}
      </span>
      {user !== null && (
        <span className="text-ink-3 max-sm:hidden">
          <UntrustedText text={user} max={32} />
        </span>
      )}
    </li>
  )
}
