import { textPropertiesOf, type TranslatableMessage } from '@steward/contracts'
import { batchRunbookId, mayHaveChanged, type DescribedChild, serverTraitsOf } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import { descriptionOf, type StoredRun } from '../../../data/store/tables/stored-run.ts'
import { childIndexOf } from '../batch/batch.ts'

/** One entry of a batch, with its latest attempt. `refusal` says why it has none. */
export type BatchItem = { request: DescribedChild; attempt: StoredRun | null; refusal: TranslatableMessage | null }

/** The batch that the user has asked for, and the state of its entries after all runs that have continued it. */
export type BatchProgress = { origin: StoredRun; items: BatchItem[] }

type Source = { store: Pick<RunStore, 'find' | 'childrenOf'>; canSee: (run: StoredRun) => boolean }

export async function readBatchProgress(
  run: StoredRun,
  children: readonly StoredRun[],
  source: Source,
): Promise<BatchProgress | null> {
  const { runbook, cluster, continues, refusals } = run.record
  const requests = descriptionOf(run).batch?.runs
  if (!requests) return null
  const attempts = new Map(children.map((child) => [childIndexOf(child), child]))
  const items = requests.map((request, index) => ({
    request,
    attempt: attempts.get(index) ?? null,
    refusal: refusals?.[index] ?? null,
  }))
  // Any other runbook has worked out by itself what was left.
  const previous =
    runbook === batchRunbookId && continues !== undefined ? await source.store.find(cluster, continues) : null
  const earlier =
    previous && source.canSee(previous)
      ? await readBatchProgress(previous, await source.store.childrenOf(previous.record.id), source)
      : null
  return earlier ? { origin: earlier.origin, items: merge(earlier.items, items) } : { origin: run, items }
}

/** True if the entry has changed nothing, so that it can be planned from the beginning. */
export const canRepeat = ({ attempt }: BatchItem): boolean =>
  attempt === null ||
  attempt.record.state === 'failed' ||
  (attempt.record.state === 'cancelled' && !attempt.record.steps.some(mayHaveChanged))

/** A clone may be repeated with another VMID, but keeps its name. */
function keyOf({ request }: BatchItem): string {
  const { name } = textPropertiesOf(request.input)
  return `${request.runbook} ${serverTraitsOf(request.runbook).makesClone ? name : request.subject}`
}

function merge(earlier: readonly BatchItem[], later: readonly BatchItem[]): BatchItem[] {
  const unmatched = Map.groupBy(later, keyOf)
  const merged = earlier.map((item) => {
    const repeated = canRepeat(item) ? unmatched.get(keyOf(item))?.shift() : undefined
    return repeated ? { ...repeated, request: item.request } : item
  })
  return [...merged, ...[...unmatched.values()].flat()]
}
