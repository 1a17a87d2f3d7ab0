import type { RunReply } from '@steward/contracts'
import type { ReactNode } from 'react'
import { type T, useT } from '../../messages/index.ts'
import { Checks, stepDisplayState, StepList, stepWithTask } from '../../runs/index.ts'
import { FoldedSection } from '../../ui/index.ts'
import { ChildRuns } from './ChildRuns.tsx'
import { RunLog } from './RunLog.tsx'
import { RunSteps } from './RunSteps.tsx'
import { TaskSection } from './TaskSection.tsx'

/** `isFolded`: the page explains a failure itself. */
type Props = { run: RunReply; isFolded?: boolean; children?: ReactNode }

/** How a run got to its result. It is one fold, except for what the user has to follow or repair. */
export function RunDetails({ run, isFolded = false, children }: Props) {
  const t = useT()
  const task = stepWithTask(run)
  const warnings = run.checks.filter(({ level }) => level !== 'ok').length
  const checks = [
    t('run:checksPassed', { count: run.checks.length - warnings }),
    ...(warnings > 0 ? [t('run:checksWarned', { count: warnings })] : []),
  ]
  const isDone = isFolded || run.state === 'succeeded'
  const isRunning = run.state === 'running'
  const steps = run.children ? (
    <ChildRuns run={run} />
  ) : (
    <StepList small={summarizeSteps(run, t)} open={isDone || (!run.rebuild && needsSteps(run))}>
      {(showsCommands) => <RunSteps run={run} showsCommands={showsCommands} />}
    </StepList>
  )
  const taskLog = task?.upid && <TaskSection key={task.upid} upid={task.upid} open={isRunning} />
  return (
    <>
      {!isDone && steps}
      {isRunning && taskLog}
      <FoldedSection label={t('run:details')} small={t(isDone ? 'run:detailsAll' : 'run:detailsRest')}>
        {children}
        {isDone && steps}
        {!isRunning && taskLog}
        {run.checks.length > 0 && (
          <FoldedSection label={t('run:checksThen')} small={checks.join(' · ')} open>
            <Checks
              small
              place={null}
              checks={run.checks}
              {...(run.runbook === 'many' ? { able: guestsIn(run.input) } : {})}
            />
          </FoldedSection>
        )}
        {run.log.length > 0 && (
          <FoldedSection label={t('run:log')} small={t('run:logSmall')} open>
            <RunLog run={run} />
          </FoldedSection>
        )}
      </FoldedSection>
    </>
  )
}

/** An active run with branches has no progress line. */
const needsSteps = ({ state, steps }: RunReply): boolean =>
  state === 'running' || state === 'paused'
    ? steps.some(({ conditional, wayBack }) => conditional ?? wayBack)
    : state !== 'succeeded'

function summarizeSteps(run: RunReply, t: T): string {
  const needed = run.steps.filter(({ unneeded }) => !unneeded)
  const done = needed.filter((step) => ['done', 'skipped', 'warning'].includes(stepDisplayState(step, run)))
  return t('run:headMany', { done: done.length, total: needed.length })
}

/** The guests of a bulk run, from its saved input. Those that could not be processed were omitted before it started. */
function guestsIn(input: unknown): ReadonlySet<string> {
  const runs = typeof input === 'object' && input !== null && 'runs' in input ? input.runs : []
  return new Set((Array.isArray(runs) ? runs : []).map((run) => String(run?.input?.newid ?? run?.input?.vmid)))
}
