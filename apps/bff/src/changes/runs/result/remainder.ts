import { batchRunbookId, findRunbook, type DeferredRunRequest } from '@steward/runbooks'
import { descriptionOf } from '../../../data/store/tables/stored-run.ts'
import { canRepeat, type BatchProgress } from './batch-items.ts'

/** The run that does what a batch has left undone. Child runs that stopped halfway are retried instead. */
export function remainderOf(
  { origin, items }: BatchProgress,
  isVmidTaken: (vmid: number) => boolean = () => false,
): DeferredRunRequest | null {
  const { record } = origin
  const book = findRunbook(record.runbook)
  const left = items.filter(canRepeat).map(({ request }) => request)
  if (!book || left.length === 0) return null
  const others = items.filter((item) => !canRepeat(item)).map(({ request }) => request)
  if (book.remainder) return book.remainder(record.input, left, { others, isVmidTaken })
  // A plain batch would lose their order, or their common moment.
  if (left.some(({ after = [] }) => after.length > 0) || descriptionOf(origin).batch?.startsTogether) return null
  const runs = left.map(({ runbook, input, stage }) => ({ runbook, input, ...(stage !== undefined && { stage }) }))
  // One at a time, because they may have failed by blocking each other.
  return { runbook: batchRunbookId, input: { runs, perNode: 1 } }
}
