import type { TranslatableMessage } from '@steward/contracts'
import type { TaskEndNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { SettingsByLabel } from '../step.ts'
import type { Json, StepOutputs } from '../text.ts'
import { isStepFinished, mayHaveChanged, newStepRecord, type StepRecord, type WriteIntent } from './record.ts'
import type { Retry } from './retry.ts'

/** What the engine has found out about a step. None of these changes its `state`. */
type ReadingEvent =
  | { kind: 'runs-always' }
  | { kind: 'former-state-read'; before: Json }
  /** `verify` was tried before the write. */
  | { kind: 'verified-beforehand'; passed: boolean }
  | { kind: 'target-read'; state: string | null }
  | { kind: 'target-unknown' }
  /** The text of a refusal, a failed task or an error; null if the last one no longer applies. */
  | { kind: 'message'; words: string | null }
  | { kind: 'progress'; problem: TranslatableMessage | null }
  /** Whether the try that has just failed left everything as it was. */
  | { kind: 'failure-examined'; untouched: boolean }
  | { kind: 'outputs-read'; outputs: StepOutputs }
  | { kind: 'settings-read'; settings: SettingsByLabel }

/** From `waiting` through `doing` to `done`, `skipped` or `failed`. */
type ForwardEvent =
  | { kind: 'unneeded'; at: number }
  /** The checks before the write begin. */
  | { kind: 'prepare'; at: number }
  /** A step without a write begins to wait for its verification. */
  | { kind: 'watch'; at: number }
  | { kind: 'watch-cancelled'; at: number }
  /** The write is about to be sent. */
  | { kind: 'intend'; intent: WriteIntent }
  /** The request certainly never left, so `intend` is taken back. */
  | { kind: 'not-sent'; previous: StepRecord }
  | { kind: 'task-started'; upid: string }
  /** A write without a task has succeeded. */
  | { kind: 'answered'; output: string | null }
  | { kind: 'handed-to-user' }
  /** There was no response, or the user ran the command, and the requested state exists. */
  | { kind: 'effect-seen' }
  | { kind: 'task-ended'; end: TaskEndNow }
  | { kind: 'task-stopped'; end: TaskEndNow | null }
  | { kind: 'task-warned'; end: TaskEndNow }
  /** The write has failed, and will be sent again without asking the user. */
  | { kind: 'resend-planned'; retry: NonNullable<Retry>; at: number }
  | { kind: 'resend-due'; retry: NonNullable<Retry> }
  /** An `optional` step was refused or has timed out. `complete` follows. */
  | { kind: 'optional-failed'; problem: TranslatableMessage }
  | { kind: 'complete'; state: 'done' | 'skipped'; remark: TranslatableMessage | null; at: number }
  /** `continues`: the run goes on as if the step were done. */
  | { kind: 'fail'; problem: TranslatableMessage; words: string | null; continues: boolean; at: number }

/** To `undone`, `undo-failed` or `kept`. There is no state for an undo in progress: `back` is set instead. */
type UndoEvent =
  /** A failed step has left nothing to undo. It stays `failed`. */
  | { kind: 'found-unchanged' }
  | { kind: 'undo-impossible'; problem: TranslatableMessage }
  /** A check forbids the undo before anything is sent. `undo-failed` follows. */
  | { kind: 'undo-forbidden' }
  /** The undo is about to be sent. */
  | { kind: 'undo-intend'; intent: WriteIntent }
  /** The request certainly never left, so `undo-intend` is taken back. */
  | { kind: 'undo-not-sent' }
  /** null: the response was lost, and no task was found. */
  | { kind: 'undo-task'; upid: string | null }
  | { kind: 'undo-handed-to-user' }
  /** PVE rejected the undo's digest, so the undo starts over. */
  | { kind: 'undo-outdated' }
  | { kind: 'undo-failed'; problem: TranslatableMessage }
  | { kind: 'undone' }
  /** An `always` step has removed this step's result. */
  | { kind: 'reverted' }

/** What an event of the run means for one of its steps; see `transition`. */
type RunLevelEvent =
  | { kind: 'confirm' }
  | { kind: 'goal-reached'; at: number }
  | { kind: 'replace'; problem: TranslatableMessage; at: number }
  | { kind: 'forget-forbidden-undo' }
  /** A retry follows an undo whose result is unknown, so the step no longer counts as done. */
  | { kind: 'undo-abandoned' }
  /** A finished step without a write is repeated by a retry. */
  | { kind: 'read-again' }
  /** `repeatsWork`: the retry repeats a step that is not an `always` step. */
  | { kind: 'retry'; repeatsWork: boolean }

export type StepEvent = ReadingEvent | ForwardEvent | UndoEvent | RunLevelEvent

/** `undefined` removes an optional field. */
type Changes = { [Key in keyof StepRecord]?: StepRecord[Key] | (undefined extends StepRecord[Key] ? undefined : never) }

/**
 * Applies an event to a step, in place. This is the only function that changes a step's record. It does not save: the
 * change survives a crash only once the run has been saved, as `commitStep` does at once.
 */
export function transitionStep(record: StepRecord, event: StepEvent): void {
  for (const [key, value] of Object.entries(changesAfter(record, event)))
    if (value === undefined) Reflect.deleteProperty(record, key)
    else Reflect.set(record, key, value)
}

const noResultYet = { untouched: false, accepted: false, byHand: false, upid: null, end: null, words: null }

function changesAfter(record: StepRecord, event: StepEvent): Changes {
  switch (event.kind) {
    case 'runs-always':
      return { always: true }
    case 'former-state-read':
      return { before: event.before }
    case 'verified-beforehand':
      return { stood: event.passed }
    case 'target-read':
      return { stake: event.state }
    case 'target-unknown':
      return { stake: undefined }
    case 'message':
      return { words: event.words }
    case 'progress':
      return { problem: event.problem }
    case 'failure-examined':
      return { untouched: event.untouched }
    case 'outputs-read':
      return { outputs: { ...record.outputs, ...event.outputs } }
    case 'settings-read':
      return { left: event.settings }

    case 'unneeded':
      return { state: 'skipped', unneeded: true, endedAt: event.at }
    case 'prepare':
      return { startedAt: record.startedAt ?? event.at }
    case 'watch':
      return { state: 'doing', startedAt: record.startedAt ?? event.at }
    case 'watch-cancelled':
      return { endedAt: event.at }
    case 'intend':
      return { ...noResultYet, state: 'doing', intent: event.intent, tries: record.tries + 1 }
    case 'not-sent':
      return event.previous
    case 'task-started':
      return { accepted: true, upid: event.upid, words: null }
    case 'answered':
      return { accepted: true, words: event.output }
    case 'handed-to-user':
      return { byHand: true }
    case 'effect-seen':
      return { accepted: true }
    case 'task-ended':
      return { end: event.end }
    case 'task-stopped':
      return { end: event.end, words: event.end?.words ?? null }
    case 'task-warned':
      return {
        problem: record.problem ?? say('engine.warnings', { count: event.end.warnings }),
        words: record.words ?? event.end.words,
      }
    case 'resend-planned': {
      const { says, found, afterSec } = event.retry
      const outputs = { ...record.outputs, ...found }
      return { state: 'waiting', problem: says, outputs, ...(afterSec > 0 && { againAt: event.at + afterSec }) }
    }
    case 'resend-due':
      // The reason for waiting says nothing about the result, but a change of what is sent remains worth reporting.
      return { againAt: undefined, problem: event.retry.found ? record.problem : null }
    case 'optional-failed':
      return { problem: event.problem, unanswered: true }
    case 'complete':
      return { state: event.state, proven: true, problem: event.remark, endedAt: event.at }
    case 'fail': {
      const failure = { problem: event.problem, words: event.words, endedAt: event.at }
      return event.continues ? { ...failure, state: 'done', unanswered: true } : { ...failure, state: 'failed' }
    }

    case 'found-unchanged':
      return { untouched: true, changed: false }
    case 'undo-impossible':
      return { state: 'kept', problem: event.problem }
    case 'undo-forbidden':
      return record.state === 'done' ? { undoRefused: true } : {}
    case 'undo-intend':
      return { back: { intent: event.intent, upid: null, byHand: false } }
    case 'undo-not-sent':
      return { back: null }
    case 'undo-task':
      return { back: record.back && { ...record.back, upid: event.upid } }
    case 'undo-handed-to-user':
      return { back: record.back && { ...record.back, byHand: true } }
    case 'undo-outdated':
      return { back: null, words: null }
    case 'undo-failed':
      return { state: 'undo-failed', problem: event.problem, back: null }
    case 'undone':
      return {
        state: 'undone',
        proven: false,
        back: null,
        ...(record.back && { undoneBy: record.back }),
        ...(record.state === 'undo-failed' && record.proven && { problem: null, words: null }),
      }
    case 'reverted':
      return record.state === 'done' ? { state: 'undone', proven: false } : {}

    case 'confirm':
      return { confirmed: true }
    case 'goal-reached':
      return isStepFinished(record) ? {} : { state: 'skipped', endedAt: event.at, problem: null }
    case 'replace':
      return record.state === 'doing' ? { state: 'failed', endedAt: event.at, problem: event.problem } : {}
    case 'forget-forbidden-undo':
      return record.undoRefused ? { state: 'done', problem: null, undoRefused: undefined } : {}
    case 'undo-abandoned':
      return record.back ? { state: 'undo-failed', back: null } : {}
    case 'read-again':
      return { state: 'waiting' }
    case 'retry':
      return { back: null, confirmed: undefined, ...changesForRetry(record, event.repeatsWork) }
  }
}

/** A finished step is kept, one in progress is continued, and a failed or undone one is repeated. */
function changesForRetry(record: StepRecord, repeatsWork: boolean): Changes {
  // An `always` step that ran after the failure has to run again after the repeated steps.
  if (isStepFinished(record)) return record.always && repeatsWork ? newStepRecord(record.id) : {}
  if (record.state === 'waiting') return {}
  if (record.state === 'kept' && record.proven) return { state: 'done' }
  const reopened = { problem: null, words: null, endedAt: null }
  if (record.state === 'doing') return reopened
  const changed = record.state !== 'undone' && mayHaveChanged(record)
  return { ...reopened, state: 'waiting', changed, tries: 0, end: null, upid: null }
}
