import type { ManualStep } from '@steward/contracts'
import { describeManualAct, resolveKnownOutputs, stepsOfRun, type RunRecord } from '@steward/runbooks'

/**
 * The manual step that a run or one of its child runs waits for. The oldest comes first, so that the command on the
 * screen is not replaced when another child run reaches its own.
 */
export function waitingManualStep(runs: readonly RunRecord[]): { manual?: ManualStep } {
  const [first] = runs.flatMap(waitingIn).toSorted((a, b) => a.since - b.since)
  return first ? { manual: first.manual } : {}
}

function waitingIn(run: RunRecord): { since: number; manual: ManualStep }[] {
  if (run.state !== 'paused' || run.pausedFor !== 'person') return []
  const undoing = run.steps.find(({ back }) => back?.byHand)
  const record = undoing ?? run.steps.find(({ byHand, state }) => byHand && state === 'doing')
  const step = stepsOfRun(run).find(({ id }) => id === record?.id)
  if (!record || !step) return []
  const act = undoing?.back?.intent.act ?? (step.act && resolveKnownOutputs(run, step.act))
  if (!act || act.kind === 'pve') return []
  const undoTitle = undoing && typeof step.undo === 'object' && 'says' in step.undo ? step.undo.says : null
  const manual = {
    run: run.id,
    title: undoTitle ?? step.title,
    change: undoing ? [] : [...(step.change ?? [])],
    ...describeManualAct(act),
  }
  return [{ since: (undoing?.back ?? record).intent?.at ?? 0, manual }]
}
