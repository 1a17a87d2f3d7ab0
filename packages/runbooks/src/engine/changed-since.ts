import type { ChangedSince } from '@steward/contracts'
import { inOneSpelling } from '@steward/pve-format'
import { ReadRefused } from '../reader/errors.ts'
import type { OverwrittenSettings, Step, Undo } from '../step.ts'
import type { EnginePorts } from './ports.ts'
import { mayHaveChanged, type RunRecord, type StepRecord } from './record.ts'
import { stepRecordOf } from './states.ts'
import { undoDefinitionOf, type StepContext } from './step-end.ts'

type UndoDefinition = Extract<Undo, { act: unknown }>
type StepToUndo = { step: Step; record: StepRecord; undo: UndoDefinition }

/**
 * Finds later edits, by others or by a later run: values that differ both from this run's result and from the former
 * state. The steps are compared in undo order, last one first, so that a setting that the run itself changed twice does
 * not count. Edits that the user has agreed to overwrite are left out.
 */
export async function findLaterEdits(
  run: RunRecord,
  steps: readonly Step[],
  ports: EnginePorts,
): Promise<ChangedSince[]> {
  const found: ChangedSince[] = []
  /** The values that will remain after the later steps were undone. */
  const ahead = new Map<string, string | null>()
  let isFirst = true
  for (const left of stepsToCompare(run, steps)) {
    if ((await left.undo.verify(ports.proof, left.record.before)) === null) continue
    if (left.undo.overwrites) found.push(...(await settingsChanged(left, left.undo.overwrites, { ahead, ports })))
    // A later step may have changed the same setting; it is compared once that one was undone.
    else if (isFirst) found.push(...(await findEditByVerify(left, ports)))
    isFirst = false
  }
  const agreed = new Set((run.agreed ?? []).map(nameOf))
  return found.filter((change) => !agreed.has(nameOf(change)))
}

/**
 * Whether a step that was sent before would overwrite a later edit if it were sent again, as by a retry after a refusal
 * or a failed undo. A new digest does not show that, because it is read after the edit.
 */
export async function wouldOverwriteLaterEdit({ run, steps, step, record, ports }: StepContext): Promise<boolean> {
  const undo = undoDefinitionOf(step)
  if (!undo) return false
  const { overwrites } = undo
  // Without a list of settings, only a verified result can be told from an edit.
  if (!overwrites || overwrites.says)
    return (
      record.proven &&
      (await undo.verify(ports.proof, record.before)) !== null &&
      (await findEditByVerify({ step, record, undo }, ports)).length > 0
    )
  // A guest that the retry has created again has new addresses and volumes, which are no edits.
  const isNewGuest = steps.some(({ id, createsGuest }) => createsGuest && stepRecordOf(run, id).undoneBy)
  if (!record.changed && (record.intent === null || isNewGuest)) return false
  return (await settingsChanged({ step, record }, overwrites, { ahead: new Map(), ports })).length > 0
}

/** Identifies an edit by its setting and value, because agreeing to overwrite one value does not extend to the next. */
const nameOf = ({ step, what, now, says }: ChangedSince): string => JSON.stringify([step, what, now, says])

/**
 * The steps to compare before an undo. Their result is only known if they were verified. Otherwise the settings that
 * they should have written stand in, but only for a user's undo: a rollback must not stop at its own step's wrong result.
 */
const stepsToCompare = (run: RunRecord, steps: readonly Step[]): StepToUndo[] =>
  steps.toReversed().flatMap((step) => {
    const record = stepRecordOf(run, step.id)
    const { undo } = step
    if (typeof undo !== 'object' || !('act' in undo)) return []
    const isByUser = run.agreed !== undefined
    const isComparable = record.proven || (isByUser && undo.overwrites !== undefined && !undo.overwrites.says)
    return isComparable && record.back === null && record.state !== 'undone' && mayHaveChanged(record)
      ? [{ step, record, undo }]
      : []
  })

async function settingsChanged(
  { step, record }: Pick<StepToUndo, 'step' | 'record'>,
  over: OverwrittenSettings,
  { ahead, ports }: { ahead: Map<string, string | null>; ports: EnginePorts },
): Promise<ChangedSince[]> {
  const now = await over.now(ports.proof)
  const left = record.left ?? ((await step.verify(ports.proof, record.before)) === null ? now : over.wrote)
  const back = over.back(record.before)
  const names = new Set(Object.keys(record.proven ? { ...left, ...now, ...back } : over.wrote))
  const changed = [...names].flatMap((what): ChangedSince[] => {
    const values = { left: left[what] ?? null, now: now[what] ?? null, back: back[what] ?? null }
    const setting = `${over.object ?? ''} ${what}`
    const then = ahead.has(setting) ? (ahead.get(setting) ?? null) : values.now
    ahead.set(setting, values.back)
    const matchesCurrent = (value: string | null) =>
      value === then || (value !== null && inOneSpelling(what, value) === then)
    return matchesCurrent(values.left) || matchesCurrent(values.back)
      ? []
      : [{ step: step.id, what, says: null, ...values }]
  })
  if (!over.says || changed.length === 0) return changed
  // The confirmation is for this state, not for a later one.
  const state = JSON.stringify(changed.map(({ what, now: is }) => [what, is]))
  return [{ step: step.id, what: null, says: over.says, left: null, now: state, back: null }]
}

async function findEditByVerify({ step, record }: StepToUndo, { proof }: EnginePorts): Promise<ChangedSince[]> {
  try {
    const says = await step.verify(proof, record.before)
    return says === null ? [] : [{ step: step.id, what: null, says, left: null, now: null, back: null }]
  } catch (error) {
    // The object was removed, or is hidden: nothing will be overwritten.
    if (error instanceof ReadRefused) return []
    throw error
  }
}
