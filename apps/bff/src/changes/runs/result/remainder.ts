import { batchRunbookId, findRunbook, CloneKeysInput, type ChildRun, type DeferredRunRequest } from '@steward/runbooks'
import { descriptionOf } from '../../../data/store/tables/stored-run.ts'
import { canRepeat, type BatchItem, type BatchProgress } from './batch-items.ts'

/** The run that does what a batch has left undone. Child runs that stopped halfway are retried instead. */
export function remainderOf(
  { origin, items }: BatchProgress,
  isVmidTaken: (vmid: number) => boolean = () => false,
): DeferredRunRequest | null {
  const { record } = origin
  const book = findRunbook(record.runbook)
  const left = items.filter(canRepeat).map(({ request }) => request)
  if (!book || left.length === 0) return null
  if (book.remainder) return book.remainder(record.input, [...left, ...keysStillOwed(items)], isVmidTaken)
  // A plain batch would lose their order, or their common moment.
  if (left.some(({ after = [] }) => after.length > 0) || descriptionOf(origin).batch?.startsTogether) return null
  const runs = left.map(({ runbook, input, stage }) => ({ runbook, input, ...(stage !== undefined && { stage }) }))
  // One at a time, because they may have failed by blocking each other.
  return { runbook: batchRunbookId, input: { runs, perNode: 1 } }
}

/** The keys went into the clones that existed. Those that are made now need the same step. */
function keysStillOwed(items: readonly BatchItem[]): ChildRun[] {
  const missing = new Set(items.filter(canRepeat).map(({ request: { input } }) => 'newid' in input && input.newid))
  return items.flatMap((item) => {
    const { runbook, input } = item.request
    const done = runbook === 'container-clone-keys' && !canRepeat(item) && CloneKeysInput.safeParse(input).data
    // Removed from the set, because an earlier remainder lists a clone a second time.
    const guests = done ? done.guests.filter(({ vmid }) => missing.delete(vmid)) : []
    return done && guests.length > 0 ? { runbook: 'container-clone-keys', input: { ...done, guests } } : []
  })
}
