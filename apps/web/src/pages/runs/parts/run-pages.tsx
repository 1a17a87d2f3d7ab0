import { type RunReply, traitsOf } from '@steward/contracts'
import { lazy, type ReactNode } from 'react'

const RebuildRun = lazy(async () => ({ default: (await import('../rebuild/RebuildRun.tsx')).RebuildRun }))
const ShutdownRun = lazy(async () => ({ default: (await import('../ShutdownRun.tsx')).ShutdownRun }))
const AttachmentRun = lazy(async () => ({ default: (await import('../attachments/AttachmentRun.tsx')).AttachmentRun }))
const ApplicationRun = lazy(async () => ({
  default: (await import('../applications/ApplicationRun.tsx')).ApplicationRun,
}))

/** An undo, and whatever stops it, matters more than the test before it. */
const showsTest = ({ state, steps, changedSince }: RunReply): boolean =>
  ['succeeded', 'needs-attention', 'given-up', 'failed'].includes(state) &&
  changedSince.length === 0 &&
  steps.every((step) => !step.state.startsWith('undo'))

/** Any other end needs the cause of the failure, not the state of the application. */
const showsApplication = ({ runbook, state }: RunReply): boolean =>
  traitsOf(runbook).result === 'application' && ['succeeded', 'partly', 'undone'].includes(state)

/** The pages that replace the `general` one of a run. The first that returns something is shown. */
export const runPages: readonly ((run: RunReply, general: ReactNode) => ReactNode)[] = [
  (run) => run.rebuild && <RebuildRun run={run} rebuild={run.rebuild} />,
  (run) => run.shutdown && <ShutdownRun run={run} summary={run.shutdown} />,
  (run) => run.result.attachment && showsTest(run) && <AttachmentRun run={run} test={run.result.attachment} />,
  (run, general) => showsApplication(run) && <ApplicationRun run={run} fallback={general} />,
]
