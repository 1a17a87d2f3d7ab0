import { type RunReply, traitsOf } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { lazy, Suspense } from 'react'
import { apiQuery, toApiError } from '../../api/index.ts'
import { ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { ForceStop, hasSignInDetails, isRunFinished } from '../../runs/index.ts'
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

const RebuildRun = lazy(async () => ({ default: (await import('./rebuild/RebuildRun.tsx')).RebuildRun }))
const ShutdownRun = lazy(async () => ({ default: (await import('./ShutdownRun.tsx')).ShutdownRun }))
const AttachmentRun = lazy(async () => ({ default: (await import('./attachments/AttachmentRun.tsx')).AttachmentRun }))
const ApplicationRun = lazy(async () => ({
  default: (await import('./applications/ApplicationRun.tsx')).ApplicationRun,
}))
const UpdateOfRun = lazy(() => import('../guest-updates/index.ts').then((module) => ({ default: module.UpdateOfRun })))

/** The polling interval: a fallback in case the live stream is lost. */
const askAgainMs = 10_000

const isSignedOut = (error: Error | null) => error !== null && toApiError(error).code === 'signed-out'

/** An undo, and whatever stops it, matters more than the test before it. */
const showsTest = ({ state, steps, changedSince }: RunReply): boolean =>
  ['succeeded', 'needs-attention', 'given-up', 'failed'].includes(state) &&
  changedSince.length === 0 &&
  steps.every((step) => !step.state.startsWith('undo'))

/** Any other end needs the cause of the failure, not the state of the application. */
const showsApplication = ({ runbook, state }: RunReply): boolean =>
  traitsOf(runbook).result === 'application' && ['succeeded', 'partly', 'undone'].includes(state)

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
  if (query.data && !isSignedOut(query.error) && !isGone)
    return query.data.rebuild ? (
      <Suspense fallback={<Loading rows={6} />}>
        <RebuildRun run={query.data} rebuild={query.data.rebuild} />
      </Suspense>
    ) : query.data.shutdown ? (
      <Suspense fallback={<Loading rows={6} />}>
        <ShutdownRun run={query.data} summary={query.data.shutdown} />
      </Suspense>
    ) : query.data.result.attachment && showsTest(query.data) ? (
      <Suspense fallback={<Loading rows={6} />}>
        <AttachmentRun run={query.data} test={query.data.result.attachment} />
      </Suspense>
    ) : showsApplication(query.data) ? (
      <Suspense fallback={<Loading rows={6} />}>
        <ApplicationRun run={query.data} fallback={<Shown run={query.data} />} />
      </Suspense>
    ) : (
      <Shown run={query.data} />
    )
  return (
    <>
      <RunCrumbs />
      <PageHead title={t('run:number', { id })} />
      {query.error ? (
        <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />
      ) : (
        <Loading rows={6} />
      )}
    </>
  )
}

/** Removing the download is never the goal of creating a guest. */
const isTidyingUp = ({ runbook }: NextRun, run: RunReply) =>
  runbook === 'storage-file-delete' || run.runbook === 'container-unprivileged'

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
  const update = run.runbook === 'guest-update' && (
    <Suspense>
      <UpdateOfRun vmid={run.subject.id} run={run.id} />
    </Suspense>
  )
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
      {run.runbook === 'guest-power' && !isFinished && <ForceStop guest={run.subject.id} />}
      {run.guests && <RunGuests guests={run.guests} />}
      {!isFinished && <RunDecisionPanel run={run} />}
      <div className="border-t-2 border-ink pt-2 empty:hidden">
        {hasSignInDetails(run) && <SignInDetails run={run} />}
        {!run.guests && <ResultGuestTable guests={guests} />}
        {isComplete && (
          <WithRuleStrings rows={2}>
            <SuccessDetails run={run} guests={guests} next={others}>
              {update}
            </SuccessDetails>
          </WithRuleStrings>
        )}
        {!isComplete && !isActive && <FailureDetails run={run} guests={guests} next={others} />}
      </div>
      {!isComplete && update}
      {!isComplete && <RunDetails run={run} />}
      {isFinished && <ResultFooter run={run} guests={guests} />}
    </>
  )
}
