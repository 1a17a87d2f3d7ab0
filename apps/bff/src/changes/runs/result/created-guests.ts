import type { CreatedGuest } from '@steward/contracts'
import { mayHaveChanged, type RunRecord } from '@steward/runbooks'
import { descriptionOf, type StoredRun } from '../../../data/store/tables/stored-run.ts'
import type { BatchItem } from './batch-items.ts'

export const isInProgress = ({ state }: Pick<RunRecord, 'state'>): boolean => state === 'running' || state === 'paused'

/** The guests of a single run. */
export const guestsCreatedBy = (run: StoredRun): CreatedGuest[] =>
  descriptionOf(run).creates.map(({ step, vmid, name }) => ({ vmid, name, state: stateOf(run.record, step) }))

function stateOf(record: RunRecord, stepId: string): CreatedGuest['state'] {
  if (record.state === 'succeeded') return 'created'
  if (isInProgress(record)) return 'pending'
  if (record.litter?.length) return 'incomplete'
  const step = record.steps.find(({ id }) => id === stepId)
  return step && step.state !== 'undone' && (step.proven || mayHaveChanged(step)) ? 'incomplete' : 'not-created'
}

/** Before a child run has started, its forecast names the guest. */
export function guestsOfItem({ request, attempt, refusal }: BatchItem, batch: RunRecord): CreatedGuest[] {
  if (attempt) return guestsCreatedBy(attempt)
  const state = isInProgress(batch) && !refusal ? 'pending' : 'not-created'
  return (request.creates ?? []).map((guest) => ({ ...guest, state }))
}
