import type { RunReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { Suspense } from 'react'
import { apiQuery, toApiError } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { hasSignInDetails, isRunFinished } from '../../runs/index.ts'
import { Loading, PageHead, WithRuleStrings, WithRunStrings } from '../../ui/index.ts'
import { RunDecisionPanel, RunHeaderActions } from './Decisions.tsx'
import { PausedRunNotice } from './PausedRunNotice.tsx'
import { BackToBlocked } from './result/BackToBlocked.tsx'
import { FailureDetails } from './result/FailureDetails.tsx'
import { useNextRuns, type NextRun } from './result/next-runs.ts'
import { ResultActions } from './result/ResultActions.tsx'
import { ResultFooter } from './result/ResultFooter.tsx'
import { ResultGuestTable } from './result/ResultGuestTable.tsx'
import { SignInDetails } from './result/SignInDetails.tsx'
import { SuccessDetails } from './result/SuccessDetails.tsx'
import { useResultGuests } from './result/use-result-guests.ts'
import { useReturnToDiagnosis } from './result/use-return-to-diagnosis.ts'
import { RunCrumbs } from './RunCrumbs.tsx'
import { RunDetails } from './RunDetails.tsx'
import { RunGuests } from './RunGuests.tsx'
import { RunHead } from './RunHead.tsx'
import { RunProgressLine } from './RunProgressLine.tsx'
import { runPages } from './parts/run-pages.tsx'
import { runParts } from './parts/run-parts.tsx'

/** The polling interval: a fallback in case the live stream is lost. */
const askAgainMs = 10_000

const isSignedOut = (error: Error | null) => error !== null && toApiError(error).code === 'signed-out'

export function RunPage() {
  const { run: id = '' } = useParams({ strict: false })
  return (
    <WithRunStrings fallback={<Loading rows={6} />}>
      <OneRun key={id} id={id} />
    </WithRunStrings>
  )
}

function OneRun({ id }: { id: string }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: id } }),
    refetchInterval: ({ state: { data, error } }) =>
      isSignedOut(error) || (data && isRunFinished(data) && !data.guests) ? false : askAgainMs,
  })
  // Without a sign-in, or after Steward's data was rolled back, the last state would be shown forever.
  const isGone = query.error !== null && toApiError(query.error).code === 'run-unknown'
  const run = query.data
  if (run && !isSignedOut(query.error) && !isGone) {
    const general = <Shown run={run} />
    const own = runPages.map((pageOf) => pageOf(run, general)).find(Boolean)
    return own ? <Suspense fallback={<Loading rows={6} />}>{own}</Suspense> : general
  }
  return (
    <>
      <RunCrumbs />
      <PageHead title={t('run:number', { id })} />
      <QueryBoundary query={{ ...query, data: undefined }} rows={6} />
    </>
  )
}

/** Removing the download is never the goal of creating a guest. */
const isTidyingUp = ({ runbook }: NextRun, run: RunReply) =>
  runParts[runbook]?.isTidyingUp ?? runParts[run.runbook]?.replacesGuest

function Shown({ run }: { run: RunReply }) {
  useReturnToDiagnosis(run)
  const guests = useResultGuests(run)
  const next = useNextRuns(run)
  const isFinished = isRunFinished(run)
  const isActive = run.state === 'running' || run.state === 'paused'
  const isComplete = run.state === 'succeeded' && run.result.unfinished.length === 0
  // After a partial failure, the button beside the headline finishes the rest.
  const inHead =
    isFinished && run.result.unfinished.length === 0
      ? next.find((offer) => !isComplete || run.result.created.length === 0 || !isTidyingUp(offer, run))
      : undefined
  const others = next.filter((offer) => offer !== inHead)
  const { whileActive, report } = runParts[run.runbook] ?? {}
  const ownReport = report && <Suspense>{report(run)}</Suspense>
  // A line would show steps that never come.
  const hasBranches = run.steps.some(({ conditional }) => conditional)
  return (
    <>
      <RunCrumbs subject={run.subject} isGuestReplaced={run.isGuestReplaced} id={run.id} parent={run.parent} />
      <RunHead
        run={run}
        guests={guests}
        actions={
          isFinished ? <ResultActions run={run} guests={guests} next={inHead} /> : <RunHeaderActions run={run} />
        }
      />
      <BackToBlocked run={run} />
      <PausedRunNotice run={run} />
      {isActive && run.children === null && run.steps.length > 1 && !hasBranches && <RunProgressLine run={run} />}
      {!isFinished && whileActive?.(run)}
      {run.guests && <RunGuests guests={run.guests} />}
      {!isFinished && <RunDecisionPanel run={run} />}
      <div className="border-t-2 border-ink pt-2 empty:hidden">
        {hasSignInDetails(run) && <SignInDetails run={run} />}
        {!run.guests && <ResultGuestTable guests={guests} />}
        {isComplete && (
          <WithRuleStrings rows={2}>
            <SuccessDetails run={run} guests={guests} next={others}>
              {ownReport}
            </SuccessDetails>
          </WithRuleStrings>
        )}
        {!isComplete && !isActive && <FailureDetails run={run} guests={guests} next={others} />}
      </div>
      {!isComplete && ownReport}
      {!isComplete && <RunDetails run={run} />}
      {isFinished && <ResultFooter run={run} guests={guests} />}
    </>
  )
}
