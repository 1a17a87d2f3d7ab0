import type { RunReply, RunRow, RunState, RunStepView } from '@steward/contracts'
import type { StatusIconName, Tone } from '../ui/index.ts'

type Held = Pick<RunRow, 'state' | 'pausedFor'>

const over = new Set<RunState>(['succeeded', 'failed', 'partly', 'cancelled', 'undone', 'given-up'])
export const isRunFinished = ({ state }: Pick<RunRow, 'state'>): boolean => over.has(state)

/** The state to display. A bulk run is stored as `partly` even if none of its child runs has succeeded. */
export const runDisplayState = ({ state, told }: Pick<RunRow, 'state' | 'told'>): RunState =>
  state === 'partly' && told?.key === 'many.all-failed' ? 'failed' : state

const userPauseReasons = new Set<RunRow['pausedFor']>(['person', 'confirmation', 'root-sign-in', 'sign-in'])
/** The run only continues after a user has decided, signed in or run a command. */
export const needsUser = ({ state, pausedFor }: Held): boolean =>
  state === 'needs-attention' || (state === 'paused' && userPauseReasons.has(pausedFor))

export type RunGroup = 'needsYou' | 'underWay' | 'waiting' | 'finished'
export function runGroupOf(run: Held): RunGroup {
  if (isRunFinished(run)) return 'finished'
  if (needsUser(run)) return 'needsYou'
  return run.state === 'paused' ? 'waiting' : 'underWay'
}

/** Counts unfinished runs. One that is scheduled, paused or needs another user is waiting, not running. */
export function countOpenRuns(runs: readonly RunRow[], needsCurrentUser: (run: RunRow) => boolean) {
  const running = runs.filter((run) => runGroupOf(run) === 'underWay').length
  const needs = runs.filter(needsCurrentUser).length
  return { running, needs, waiting: runs.length - running - needs }
}

/**
 * Groups runs for the work list. Child runs are only listed while they need a user. The oldest come first, except for
 * finished runs.
 */
export function groupRuns(runs: readonly RunRow[]): Record<RunGroup, RunRow[]> {
  const piles: Record<RunGroup, RunRow[]> = { needsYou: [], underWay: [], waiting: [], finished: [] }
  for (const run of runs) {
    const pile = runGroupOf(run)
    if (run.parent === null || pile === 'needsYou') piles[pile].push(run)
  }
  for (const pile of ['needsYou', 'underWay', 'waiting'] as const) piles[pile].sort((a, b) => a.startedAt - b.startedAt)
  piles.finished.sort((a, b) => (b.endedAt ?? b.startedAt) - (a.endedAt ?? a.startedAt) || b.id - a.id)
  return piles
}

const drawn = {
  running: { mark: 'busy', tone: 'plain', flag: 'live' },
  paused: { mark: 'paused', tone: 'plain', flag: 'unknown' },
  'needs-attention': { mark: 'warn', tone: 'warn', flag: 'warn' },
  succeeded: { mark: 'ok', tone: 'plain', flag: 'ok' },
  failed: { mark: 'critical', tone: 'critical', flag: 'critical' },
  partly: { mark: 'warn', tone: 'warn', flag: 'warn' },
  cancelled: { mark: 'off', tone: 'plain', flag: 'unknown' },
  undone: { mark: 'off', tone: 'plain', flag: 'unknown' },
  'given-up': { mark: 'warn', tone: 'warn', flag: 'warn' },
} as const satisfies Record<
  RunState,
  { mark: StatusIconName; tone: Tone; flag: 'live' | 'unknown' | 'warn' | 'ok' | 'critical' }
>

export function runStateAppearance(run: Held) {
  if (run.state !== 'paused') return drawn[run.state]
  if (run.pausedFor === 'freeze') return { mark: 'frozen', tone: 'frozen', flag: 'frozen' } as const
  return needsUser(run) ? drawn['needs-attention'] : drawn.paused
}

export type ProgressStepVariant = 'done' | 'now' | 'stop' | 'wait'

/** How each step is drawn on the line, which is broken where the run waits for a user. */
export function progressStepVariants(run: Pick<RunReply, 'state' | 'pausedFor' | 'steps'>): ProgressStepVariant[] {
  const at = currentStepIndex(run)
  return run.steps.map((step, index) => {
    if (step.state === 'done' || step.state === 'skipped') return 'done'
    if (step.state === 'failed' || step.state === 'undo-failed' || step.state === 'kept') return 'stop'
    if (index !== at || isRunFinished(run)) return 'wait'
    return run.state === 'running' ? 'now' : 'stop'
  })
}

export type StepDisplayState =
  | RunStepView['state']
  | 'stopped'
  | 'cancelled'
  | 'unanswered'
  | 'not-started'
  | 'unneeded'
  | 'warning'

/** A step of a guest update is done once it has a verdict, also if that is bad. Only the result can be good news. */
const isUpdateWarning = (problem: RunStepView['problem'] | undefined): boolean =>
  /^(?:guest-update\.|application\.(?=result-))(?!result-(?:updated|up-to-date|restarted|needs-reboot|undone|old-images)$)/.test(
    problem?.key ?? '',
  )

/** The state of a step as users see it: after the end of a run, no step is in progress. */
export function stepDisplayState(
  { state, endedAt = null, unanswered = false, unneeded, problem }: Pick<RunStepView, 'state'> & Partial<RunStepView>,
  run: Pick<RunRow, 'state'>,
): StepDisplayState {
  if (unneeded) return 'unneeded'
  if (state === 'done' && isUpdateWarning(problem)) return 'warning'
  if (state === 'done' && unanswered) return 'unanswered'
  // A user has cancelled the step while it waited. Its changes can still be undone.
  if (state === 'doing' && endedAt !== null) return 'cancelled'
  if (state === 'doing' && (isRunFinished(run) || run.state === 'needs-attention')) return 'stopped'
  return state === 'waiting' && isRunFinished(run) ? 'not-started' : state
}

/** The step that the run is at, or stopped at; -1 when all are done. */
export const currentStepIndex = ({ steps }: Pick<RunReply, 'steps'>): number =>
  steps.findIndex(({ state }) => state !== 'done' && state !== 'skipped')

/** Steps that are done and have left something behind. */
export const changedSteps = (steps: readonly RunStepView[]): RunStepView[] =>
  steps.filter(({ state, act }) => act.kind !== 'look' && keptStates.has(state))
const keptStates = new Set<RunStepView['state']>(['done', 'kept', 'undo-failed'])

/** Whether it is certain that the run has sent no call that changes anything. */
export const hasChangedNothing = (steps: readonly RunStepView[]): boolean =>
  steps.every(({ state, act }) => act.kind !== 'pve' || state === 'waiting' || state === 'skipped') &&
  changedSteps(steps).length === 0

/** The step whose task is worth reading: the one under way or stopped at, else the last that had one. */
export function stepWithTask(run: Pick<RunReply, 'steps'>): RunStepView | null {
  const now = run.steps[currentStepIndex(run)]
  return now?.upid ? now : (run.steps.findLast(({ upid }) => upid !== null) ?? null)
}

/** The node that a step's command runs on, or its call leads to. */
export function stepNodeOf(step: Pick<RunStepView, 'act'>): string | null {
  if (step.act.kind === 'shell') return step.act.node
  // A single manual command names its node; several are alternatives for different systems.
  if (step.act.kind === 'person' && step.act.commands.length === 1) return step.act.commands[0]?.on ?? null
  if (step.act.kind !== 'pve') return null
  const { path } = step.act
  const start = typeof path === 'string' ? path : path[0]
  const found = typeof start === 'string' ? /^\/nodes\/([^/]+)/.exec(start)?.[1] : undefined
  return found === undefined ? null : decodeURIComponent(found)
}
