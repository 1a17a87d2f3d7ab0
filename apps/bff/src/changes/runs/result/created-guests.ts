import type { CreatedGuest } from '@steward/contracts'
import { findRunbook, mayHaveChanged, outputLookupFor, type RunRecord, type Step } from '@steward/runbooks'
import type { BatchItem } from './batch-items.ts'

export const isInProgress = ({ state }: Pick<RunRecord, 'state'>): boolean => state === 'running' || state === 'paused'

/** The steps that create a new guest to keep: not a test's copy, nor a guest that the run itself had removed. */
const creatingSteps = (steps: readonly Step[]): Step[] =>
  steps.filter(
    ({ id, createsGuest, restoresGuest }) =>
      createsGuest && !restoresGuest && !steps.some(({ reverts }) => reverts === id),
  )

/** The guests of a single run. One whose VMID has not been chosen yet is left out. */
export function guestsCreatedBy(record: RunRecord): CreatedGuest[] {
  const steps = findRunbook(record.runbook)?.steps(record.input, record.facts, outputLookupFor(record)) ?? []
  const recordOf = (id: string) => record.steps.find((step) => step.id === id)
  return creatingSteps(steps).flatMap(({ id, createsGuest: guest }) => {
    if (!guest) return []
    const vmid = typeof guest.vmid === 'number' ? guest.vmid : recordOf(guest.vmid.of)?.outputs.vmid
    return vmid === undefined ? [] : [{ vmid, name: guest.name, state: stateOf(record, recordOf(id)) }]
  })
}

function stateOf(record: RunRecord, step: RunRecord['steps'][number] | undefined): CreatedGuest['state'] {
  if (record.state === 'succeeded') return 'created'
  if (isInProgress(record)) return 'pending'
  if (record.litter?.length) return 'incomplete'
  return step && step.state !== 'undone' && (step.proven || mayHaveChanged(step)) ? 'incomplete' : 'not-created'
}

/** Before a child run has started, its forecast names the guest. */
export function guestsOfItem({ request, attempt, refusal }: BatchItem, batch: RunRecord): CreatedGuest[] {
  if (attempt) return guestsCreatedBy(attempt.record)
  if (request.forecast === undefined) return []
  const book = findRunbook(request.runbook)
  const input = book?.input.safeParse(request.input)
  const steps = book && input?.success ? book.steps(input.data, request.forecast, outputLookupFor({ steps: [] })) : []
  const state = isInProgress(batch) && !refusal ? 'pending' : 'not-created'
  return creatingSteps(steps).flatMap(({ createsGuest: guest }) =>
    typeof guest?.vmid === 'number' ? [{ vmid: guest.vmid, name: guest.name, state }] : [],
  )
}
