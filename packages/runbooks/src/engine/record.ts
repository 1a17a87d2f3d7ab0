import type { ChangedSince, PausedFor, RunbookId, RunState, Said, StartWindow, StepState } from '@steward/contracts'
import { fillAct, targetOf, type Act } from '../acts.ts'
import type { TaskEndNow } from '../pve-reader.ts'
import type { Settings } from '../step.ts'
import { isSecret, type Known, type OutputName, type StepOutputs, type Json } from '../text.ts'

/**
 * The write that is about to be sent. It is saved first, so that the task can be found after a crash instead of being
 * started again.
 */
export type Intent = { act: Act; at: number; user: string }

/** The undo of one step, saved before it is sent, like the step itself. */
export type SentUndo = { intent: Intent; upid: string | null; byHand: boolean }

export type StepRecord = {
  id: string
  state: StepState
  before: Json
  intent: Intent | null
  /** PVE confirmed the request; calls without a task give no other proof. */
  accepted: boolean
  /** A person runs it; Steward waits for its effect. */
  byHand: boolean
  upid: string | null
  /** Its outputs for later steps. Absent in older records. */
  outputs?: StepOutputs
  /** The settings that its undo would write over, as they were after the step. Absent in older records. */
  left?: Settings
  end: TaskEndNow | null
  /** Certainly nothing was changed: PVE refused it, or the failed task leaves nothing behind. */
  untouched: boolean
  /** The requested state existed before the write, so it proves nothing after a failure. Absent in older records. */
  stood?: boolean
  /** The state of the object at risk after this run's last access; null: it did not exist. Absent if not known. */
  stake?: string | null
  /** A person has confirmed the step that asks first. Absent otherwise. */
  confirmed?: true
  /** How often it was sent since a person last requested it. */
  tries: number
  /** It waits for the guest's lock file, and is sent again at this time (Unix seconds). Absent otherwise. */
  againAt?: number
  /** An earlier try may have changed something, which a new try does not revert. */
  changed: boolean
  /** It was done and verified. */
  proven: boolean
  /** The expected state did not appear in time, and the run continued without it. Absent in older records. */
  unanswered?: boolean
  back: SentUndo | null
  startedAt: number | null
  endedAt: number | null
  problem: Said | null
  words: string | null
}

/** A saved run: everything that is needed to continue after the process was killed at any point. */
export type RunRecord = {
  id: number
  cluster: string
  runbook: RunbookId
  input: Json
  facts: Json
  /** The user whose ticket sends the writes. */
  user: string
  address: string
  /** The same person's users in other clusters. */
  elsewhere?: Readonly<Record<string, string>>
  /** The key of the request that started it: if the request is repeated, it returns this run. */
  key: string
  state: RunState
  pausedFor: PausedFor | null
  problem: Said | null
  /** It has stopped, and has removed guests or left them off. Absent if there are none. */
  left?: Said | null
  /** Unused volumes that a failed step has left. */
  litter?: readonly { node: string; volid: string }[]
  cancelling: boolean
  /**
   * The run that it is a part of was cancelled: it does not start, but continues to its end if it has already begun.
   */
  leftOut?: boolean
  /** The person chose to undo the run. */
  undoing: boolean
  /** Undoing was paused because of these changes, and a person decides. */
  since?: readonly ChangedSince[] | null
  /** Changes that a person has confirmed to overwrite. */
  agreed?: readonly ChangedSince[] | null
  startedAt: number
  endedAt: number | null
  parent: number | null
  /** Nodes whose shell commands use the node channel, as the plan said. Absent in older records: a person runs them. */
  viaSsh?: readonly string[]
  /** Keys of the blocks that its user has overridden. Absent if there are none. */
  overrides?: readonly string[]
  /** Scheduled for later; absent in runs that begin at once. */
  planned?: ScheduledStart
  steps: StepRecord[]
}

export type ScheduledStart = StartWindow & {
  /** When it was scheduled, and by which plan. */
  at: number
  hash: string
  /** Everything was checked again, and its steps are those of the newer plan. */
  hasBegun: boolean
  /** Steward has scheduled it to clean up after this run. */
  follows?: number
}

/** It was scheduled, and waits for its time or for a person. */
export const isScheduled = ({ planned }: Pick<RunRecord, 'planned'>): boolean => planned?.hasBegun === false

export const newStep = (id: string): StepRecord => ({
  id,
  state: 'waiting',
  before: null,
  intent: null,
  accepted: false,
  byHand: false,
  upid: null,
  end: null,
  untouched: false,
  tries: 0,
  changed: false,
  proven: false,
  back: null,
  startedAt: null,
  endedAt: null,
  problem: null,
  words: null,
})

const ends = new Set<RunState>(['succeeded', 'failed', 'partly', 'cancelled', 'undone', 'given-up'])
export const isOver = (run: Pick<RunRecord, 'state'>): boolean => ends.has(run.state)

/** Waits that end soon, or by themselves. */
const reserving = new Set<PausedFor | null>(['pve', 'freeze', 'confirmation'])

/**
 * Other runs may not change its subject now. A run that waits for a person reserves nothing: the person may never come,
 * and everything is checked again before it is sent.
 */
export const isActive = (run: Pick<RunRecord, 'state' | 'pausedFor' | 'planned'>): boolean =>
  !isScheduled(run) && (run.state === 'running' || (run.state === 'paused' && reserving.has(run.pausedFor)))

/** A part of this step has reached PVE, as far as is known. */
export const wasSent = (step: StepRecord): boolean => step.tries > 0 || step.changed

/** It was sent, and may have changed something. */
export const mayHaveChanged = (step: StepRecord): boolean => step.changed || (step.tries > 0 && !step.untouched)

/** Nothing more is sent. `leftOut` does not end a run that has begun, because an incomplete guest is of no use. */
export const isCancelled = (run: Pick<RunRecord, 'cancelling' | 'leftOut' | 'steps'>): boolean =>
  run.cancelling || (run.leftOut === true && !run.steps.some(mayHaveChanged))

/** There are changes that undoing has not dealt with yet. */
export const hasChangesToUndo = (run: RunRecord): boolean =>
  run.steps.some((step) => mayHaveChanged(step) && step.state !== 'undone' && step.state !== 'kept')

const outputIn = <Name extends OutputName>(run: Pick<RunRecord, 'steps'>, of: string, name: Name) => {
  const outputs: StepOutputs = run.steps.find((step) => step.id === of)?.outputs ?? {}
  return outputs[name]
}

/** The outputs of the steps so far. */
export const knownTo =
  (run: Pick<RunRecord, 'steps'>): Known =>
  ({ output, of, usual }) => {
    const value = outputIn(run, of, output) ?? usual
    if (value === undefined) throw new TypeError(`the step ${of} has not found its ${output} yet`)
    return value
  }

/** Fills in the known outputs; secrets remain references. */
export const fillKnown = <Some extends Act>(run: Pick<RunRecord, 'steps'>, act: Some): Some =>
  fillAct(act, (ref) => {
    const value = isSecret(ref) ? undefined : (outputIn(run, ref.of, ref.output) ?? ref.usual)
    return value === undefined ? null : String(value)
  })

export const newIntent = (run: RunRecord, act: Act, at: number): Intent => ({
  act: fillKnown(run, act),
  at,
  user: senderOf(run, act),
})

/** PVE records a task under the user whose ticket has started it. */
function senderOf({ user, elsewhere = {} }: RunRecord, act: Act): string {
  const at = targetOf(act)
  if (at && 'stranger' in at) return at.stranger.user
  if (at && 'cluster' in at) return elsewhere[at.cluster] ?? user
  return act.kind === 'pve' && act.asRoot ? 'root@pam' : user
}

/**
 * A person chose to try again. Completed steps are kept, a step in progress is continued, and only failed or undone
 * steps are repeated.
 */
export function chooseRetry(run: RunRecord): void {
  Object.assign(run, { state: 'running', pausedFor: null, problem: null, cancelling: false, undoing: false })
  delete run.leftOut
  delete run.left
  delete run.litter
  lookAgain(run)
  for (const step of run.steps) {
    step.back = null
    delete step.confirmed
    if (step.state === 'kept' && step.proven) step.state = 'done'
    if (['done', 'skipped', 'waiting'].includes(step.state)) continue
    Object.assign(step, { problem: null, words: null })
    if (step.state === 'doing') {
      step.endedAt = null
      continue
    }
    const changed = step.state !== 'undone' && mayHaveChanged(step)
    Object.assign(step, { state: 'waiting', changed, tries: 0, end: null, upid: null, endedAt: null })
  }
}

/**
 * Outputs that were only read for the failed step may be the reason for its failure: a VMID that was free, and is now
 * in use.
 */
function lookAgain({ steps }: RunRecord): void {
  const failed = steps.findIndex((step) => step.state === 'failed')
  if (failed < 0) return
  const hasChanged = steps.slice(failed, failed + 1).some(mayHaveChanged)
  for (const step of steps.slice(0, failed).toReversed()) {
    if (step.intent !== null || step.state !== 'done') return
    // After half of the work a list has changed; a VMID still belongs to the incomplete guest.
    if (hasChanged && step.outputs?.digest === undefined) return
    step.state = 'waiting'
  }
}

/** The step that a person is asked about. */
export const askedStep = ({ pausedFor, steps }: RunRecord): StepRecord | null =>
  pausedFor === 'confirmation' ? (steps.find(({ state }) => state !== 'done' && state !== 'skipped') ?? null) : null

/** A person has confirmed the step that the run waits at. */
export function chooseConfirm(run: RunRecord): void {
  const step = askedStep(run)
  if (step) step.confirmed = true
}

/** A person chose to undo the run; `anyway`: even if that overwrites the changes that they were shown. */
export function chooseUndo(run: RunRecord, { anyway = false } = {}): void {
  const agreed = anyway ? (run.since ?? null) : null
  Object.assign(run, { state: 'running', pausedFor: null, cancelling: false, undoing: true, since: null, agreed })
}

/**
 * A person chose to leave it as it is. A run that had succeeded, and of which nothing was undone, counts as succeeded
 * again.
 */
export function chooseEnd(run: RunRecord, at: number): void {
  const isWhole = run.since && run.steps.every(({ state }) => state === 'done' || state === 'skipped')
  if (isWhole) return void Object.assign(run, { state: 'succeeded', undoing: false, since: null })
  Object.assign(run, { state: 'given-up', endedAt: at, since: null })
}
