import type { FindingRow } from '@steward/contracts'
import type { FindingStore } from '../../data/store/tables/findings.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import type { FindingsState } from './finding-lifecycle.ts'

const saveMs = 3 * 60_000
/** How often findings are saved if only their timestamps have changed. */
const saveAgainMs = 10 * 60_000

type Deps = { cluster: string; clock: Clock; log: Log; store: FindingStore | null }
/** `current` returns the same object until an observation changes. */
type ObservationSource = { current(): object; serialize(): string }

/** Saves findings and observations, so that they survive a restart. */
export function createDiagnosisSaver(
  { cluster, clock, log, store }: Deps,
  storedRows: readonly FindingRow[],
  observations: ObservationSource,
) {
  let savedObserved: object | null = null
  let lastSaveMs = 0
  let saved: FindingsState['rows'] = new Map(storedRows.map((row) => [row.id, row]))
  let saving = false
  let saveFailed = false

  async function saveObserved() {
    const text = observations.serialize()
    savedObserved = observations.current()
    await store?.saveObserved(cluster, text)
  }

  /** Writes only changes since the last successful save; the memory of locks and disk usage is written every three minutes. */
  async function saveChanges(rows: FindingsState['rows'], poller: Pick<ClusterPoller, 'readAt'>) {
    if (saving) return
    saving = true
    try {
      const changed = [...rows.values()].filter((row) => saved.get(row.id) !== row)
      const gone = [...saved.keys()].filter((id) => !rows.has(id))
      if (changed.length + gone.length > 0) await store?.save(cluster, changed, gone)
      saved = rows
      const sinceMs = clock.monotonic() - lastSaveMs
      if (sinceMs > (observations.current() === savedObserved ? saveAgainMs : saveMs) && poller.readAt() !== null) {
        lastSaveMs = clock.monotonic()
        await saveObserved()
      }
      saveFailed = false
    } catch (error) {
      // Saving is tried again with the next reading, and logged only once.
      if (!saveFailed) log.error({ err: error, cluster }, 'findings could not be saved')
      saveFailed = true
    } finally {
      saving = false
    }
  }

  return {
    saveChanges,
    saveObserved,
    hasFailed: () => saveFailed,
    makeDue() {
      lastSaveMs = -Infinity
    },
  }
}
