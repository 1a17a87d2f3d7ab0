import type {
  ChangeTopic,
  CreatedGuest,
  PlannedStep,
  ShutdownProgress,
  ShutdownSummary,
  TranslatableMessage,
} from '@steward/contracts'
import type { ChildRun, DeferredRunRequest, NextRun, Runbook } from './define-runbook.ts'
import { toPlannedSteps } from './engine/plan.ts'
import { mayHaveChanged, outputLookupFor, resolveKnownOutputs, wasSent, type RunRecord } from './engine/record.ts'
import { clusterStopOf, findRunbook } from './registry.ts'
import type { Step } from './step.ts'

export type NewGuest = Pick<CreatedGuest, 'vmid' | 'name'>

/** An entry of a batch. `creates` comes from its forecast, and so is known before its run has started. */
export type DescribedChild = DeferredRunRequest &
  Pick<ChildRun, 'id' | 'after' | 'stage'> & { subject: string; creates?: readonly NewGuest[] }

/**
 * All that a runbook contributes to the display of a run, as message keys and values. It is stored when the run has
 * ended, so that later releases show what happened, whatever their runbooks would do.
 */
export type RunDescription = {
  steps: PlannedStep[]
  changes: ChangeTopic[]
  batch: { runs: DescribedChild[]; isSequence: boolean; startsTogether: boolean } | null
  /** The guests that it creates to keep, each with the ID of its step. */
  creates: (NewGuest & { step: string })[]
  /** What a cancel has left half done. */
  cancelNotice: TranslatableMessage | null
  /** Suggestions after success. A batch also succeeds when a later run has done its remainder. */
  next: readonly NextRun[]
  /** Suggestions after a failure or a cancel. */
  alternatives: readonly NextRun[]
  revert: NextRun | null
  /** For a run that has succeeded: whether a step can still be undone. */
  isUndoable: boolean
  power: ShutdownProgress | null
  shutdown: ShutdownSummary | null
}

export const stepsOfRun = (run: RunRecord): Step[] =>
  findRunbook(run.runbook)?.steps(run.input, run.facts, outputLookupFor(run)) ?? []

/** Each part is built when it is read, because a list needs few of them. */
export function describeRun(run: RunRecord): RunDescription {
  const { input, facts, state } = run
  const book = findRunbook(run.runbook)
  const stop = clusterStopOf(run)
  const remarks = () => new Set(run.steps.flatMap((step) => step.problem?.key ?? []))
  const hasSent = (id: string) => run.steps.some((step) => step.id === id && wasSent(step))
  const cancelNotice = (state === 'cancelled' && book?.cancelNotice?.(input, hasSent)) || null
  return {
    get steps() {
      return plannedStepsOf(run)
    },
    get changes() {
      const children = book?.batch?.(input, facts).runs ?? []
      return [...new Set([run, ...children].flatMap(({ runbook }) => findRunbook(runbook)?.changes ?? []))]
    },
    get batch() {
      const batch = book?.batch?.(input, facts)
      if (!batch) return null
      const { runs, isSequence = false, together } = batch
      return { runs: runs.map(describeChild), isSequence, startsTogether: together !== undefined }
    },
    get creates() {
      return newGuestsIn(stepsOfRun(run), run)
    },
    cancelNotice,
    get next() {
      return ((state === 'succeeded' || book?.batch) && book?.next?.(input, facts, remarks())) || []
    },
    get alternatives() {
      if (state === 'succeeded') return []
      return book?.alternatives?.(input, facts, cancelNotice ? new Set([cancelNotice.key]) : remarks()) ?? []
    },
    get revert() {
      return book?.revertRun?.(input, facts) ?? null
    },
    get isUndoable() {
      return state === 'succeeded' && canUndoCompletedStep(run)
    },
    power: stop?.progress ?? null,
    get shutdown() {
      return (stop && book?.summary?.(input, facts).shutdown) ?? null
    },
  }
}

/** A command is shown as planned, or as manual if SSH could not be used. */
function plannedStepsOf(run: RunRecord): PlannedStep[] {
  const steps = stepsOfRun(run).map((step) => ({ ...step, act: step.act && resolveKnownOutputs(run, step.act) }))
  const isByHand = (id: string) => run.steps.some((step) => step.id === id && step.byHand)
  return toPlannedSteps(steps, (step) => (node) => (run.viaSsh.includes(node) && !isByHand(step.id) ? 'ssh' : 'hand'))
}

function describeChild({ forecast, assumes: _assumes, lanes: _lanes, ...child }: ChildRun): DescribedChild {
  const book = findRunbook(child.runbook)
  const creates = book && forecast !== undefined ? forecastGuests(book, child.input, forecast) : []
  return { ...child, subject: book?.subject(child.input).id ?? '', ...(creates.length > 0 && { creates }) }
}

function forecastGuests(book: Runbook, given: unknown, forecast: RunRecord['facts']): NewGuest[] {
  const input = book.input.safeParse(given)
  const unstarted = { steps: [] }
  const steps = input.success ? book.steps(input.data, forecast, outputLookupFor(unstarted)) : []
  return newGuestsIn(steps, unstarted).map(({ vmid, name }) => ({ vmid, name }))
}

/** Not a test's copy, a guest that the run itself had removed, or one whose VMID has not been chosen yet. */
function newGuestsIn(steps: readonly Step[], run: Pick<RunRecord, 'steps'>): RunDescription['creates'] {
  return steps.flatMap(({ id, createsGuest: guest, restoresGuest }) => {
    if (!guest || restoresGuest || steps.some(({ reverts }) => reverts === id)) return []
    const { vmid: wanted, name } = guest
    const vmid = typeof wanted === 'number' ? wanted : run.steps.find((step) => step.id === wanted.of)?.outputs.vmid
    return vmid === undefined ? [] : [{ step: id, vmid, name }]
  })
}

function canUndoCompletedStep(run: RunRecord): boolean {
  const steps = stepsOfRun(run)
  const isLasting = steps.some(({ undo }) => typeof undo === 'object' && 'act' in undo && undo.untilDone)
  // Undoing a step that only prepared a permanent one, such as the stop before a rollback, restores nothing.
  const lastPermanent = steps.findLastIndex(({ undo }) => typeof undo === 'object' && 'notPossible' in undo)
  const wasPermanent = run.steps.some((step) => step.id === steps[lastPermanent]?.id && mayHaveChanged(step))
  return !isLasting && canUndoAnyStep(run, wasPermanent ? steps.slice(lastPermanent + 1) : steps)
}

/** Whether at least one step that reached PVE can be undone. */
export function canUndoAnyStep(run: RunRecord, steps: readonly Step[] = stepsOfRun(run)): boolean {
  return steps.some(({ id, undo }) => {
    const held = run.steps.find((step) => step.id === id)
    return typeof undo === 'object' && 'act' in undo && held !== undefined && mayHaveChanged(held)
  })
}
