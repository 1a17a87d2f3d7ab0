import { type RunRow, uncheckedRequest } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, Navigate, useLocation, useParams } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { apiQuery } from '../api/index.ts'
import { ClusterContext } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { IconButton, StatusIcon, toneTextClasses } from '../ui/index.ts'
import { type FollowedRun, unfollowRun } from './run-host-state.ts'
import { runStateAppearance, isRunFinished, needsUser, runDisplayState } from './run-states.ts'
import { translateRunMessage } from './run-strings.ts'
import { RunFollowUp } from './RunResult.tsx'
import { hasSignInDetails } from './sign-in-details.ts'
import { startOrConfirm } from './start-or-confirm.ts'

/** A run that has succeeded leaves the bar by itself. All others stay until they are closed. */
const successShownMs = 20_000
const otherClusterMs = 2000

/** The progress and the result of the runs that were started without leaving a page. */
export function ProgressBar({ runs }: { runs: readonly FollowedRun[] }) {
  const t = useT()
  if (runs.length === 0) return null
  return (
    <section
      aria-label={t('run:followed')}
      // In narrow windows, leave room at the bottom for form buttons.
      className="fixed end-gutter z-7 grid w-[min(34rem,calc(100vw-2rem))] grid-cols-1 gap-2 max-lg:top-1.5 lg:bottom-5"
    >
      {runs.map((run) => (
        <ClusterContext key={`${run.cluster} ${run.id}`} value={run.cluster}>
          <Followed followed={run} />
        </ClusterContext>
      ))}
    </section>
  )
}

function Followed({ followed }: { followed: FollowedRun }) {
  const t = useT()
  const { cluster, id } = followed
  const page = useParams({ strict: false })
  const { data: run } = useQuery({
    ...apiQuery('listRuns', { params: { cluster } }),
    select: (rows) => rows.find((row) => row.id === id),
    // The live stream only reports on the open cluster.
    refetchInterval: ({ state }) =>
      page.cluster !== cluster && state.data?.some((row) => row.id === id && !isRunFinished(row))
        ? otherClusterMs
        : false,
  })
  const [isHeld, setHeld] = useState(false)
  const hasSucceeded = run !== undefined && runDisplayState(run) === 'succeeded' && !hasSignInDetails(run)
  const isOnItsPage = page.cluster === cluster && page.run === String(id)
  useEffect(() => {
    if (!isOnItsPage && (!hasSucceeded || isHeld)) return undefined
    const timer = setTimeout(unfollowRun, isOnItsPage ? 0 : successShownMs, followed)
    return () => clearTimeout(timer)
  }, [hasSucceeded, isHeld, isOnItsPage, followed])
  const pathname = useLocation({ select: (location) => location.pathname })
  const [startedOn] = useState(pathname)
  if (!run) return null
  // Only its page can ask for a decision or show a secret. A user who has gone elsewhere is not interrupted.
  if ((needsUser(run) || hasSignInDetails(run)) && pathname === startedOn && !isOnItsPage)
    return <Navigate {...paths.run(cluster, id)} />
  const { mark, tone } = runStateAppearance(run)
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the bar stays while it is in use
    <div
      className="flex items-start gap-2 rounded-lg bg-sheet py-2 ps-4 pe-2 text-sm shadow-pop forced-colors:border *:[svg]:mt-1.75"
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      <StatusIcon name={mark} />
      <div className="flex min-h-6.5 min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-1 wrap-anywhere" role="status">
        <span className="me-auto">
          <b className="me-1 font-medium">{translateRunMessage(t, run.title)}</b>{' '}
          <span className={toneTextClasses[tone] || 'text-ink-3'}>
            <Progress cluster={cluster} run={run} />
          </span>
        </span>
        {isRunFinished(run) && (
          <RunFollowUp
            run={run}
            onNext={(next) => void startOrConfirm(cluster, uncheckedRequest(next), translateRunMessage(t, next.title))}
          />
        )}
        <Link {...paths.run(cluster, id)} className="link-action tap">
          {t('run:details')}
        </Link>
      </div>
      <IconButton size="small" icon="x" label={t('close')} onClick={() => unfollowRun(followed)} />
    </div>
  )
}

function Progress({ cluster, run }: { cluster: string; run: RunRow }) {
  const t = useT()
  const isRunning = run.state === 'running'
  const { data } = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: String(run.id) } }),
    enabled: isRunning,
  })
  if (run.pausedFor !== null && !needsUser(run)) return t(`run:paused-${run.pausedFor}`)
  if (!isRunning) return t(`run:state-${runDisplayState(run)}`)
  const step = data?.steps[run.stepsDone]
  const count = t('run:stepOf', { step: Math.min(run.stepsDone + 1, run.stepsTotal), total: run.stepsTotal })
  return step && run.stepsTotal > 1
    ? t('run:offWhy', { what: count, reason: translateRunMessage(t, step.title) })
    : count
}
