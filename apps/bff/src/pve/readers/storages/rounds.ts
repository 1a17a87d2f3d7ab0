import type { StorageRow } from '@steward/contracts'
import { storageId } from '@steward/diagnostics'
import { isStorageMeasured } from '@steward/verdicts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound, RoundContext } from '../scheduler/round.ts'
import { pvestatdSilenceSec, readableNodes } from '../sources/pvestatd.ts'
import { probeStorage } from './probe.ts'

/** Storages that are not known to hang, on nodes that can be asked. */
function probeable(context: RoundContext): StorageRow[] {
  const nodes = new Set(readableNodes(context))
  return [...context.clusterState.storages.values()].filter(
    ({ node, unknown, fault }) =>
      nodes.has(node) && (unknown === null || unknown === 'read-failed') && fault?.reason !== 'hangs',
  )
}

/** Probes a storage as soon as a call or task has failed because of it. */
export const doubtedStorageRound: PollingRound = {
  id: 'doubtedStorages',
  section: null,
  everySec: { watched: 15, idle: 30 },
  urgent: true,
  refusedRetryMs: forbiddenRetryMs * 5,
  targets(context) {
    const targets = context.gathered.storageChecks.urgentTargets()
    const ids = new Set(targets.length === 0 ? [] : probeable(context).map(({ id }) => id))
    return targets.filter(({ id }) => ids.has(id))
  },
  async read({ id }, { api, signal, clusterState, gathered, showNow }) {
    const row = clusterState.storages.get(id)
    if (row && gathered.storageChecks.noteProbe(id, await probeStorage(api, row, { signal }))) showNow?.()
  },
}

const quietSec = 120
/** Limits the round to six requests a minute. */
const maxProbed = 12
/** A pvestatd that is later than this may be waiting for a storage, as a probe would. */
const pvestatdRoundSec = 12

/** Probes storages whose usage stands still, as that of a dead one does. A shared one is probed from one node. */
export const quietStorageRound: PollingRound = {
  id: 'quietStorages',
  section: null,
  everySec: { watched: quietSec, idle: quietSec },
  slow: true,
  last: true,
  refusedRetryMs: forbiddenRetryMs * 15,
  targets(context) {
    const rows = probeable(context)
      // `local` is on the node's root file system.
      .filter((row) => isStorageMeasured(row) && row.storage !== 'local')
      .toSorted((a, b) => Number(b.shared) - Number(a.shared) || (a.id < b.id ? -1 : 1))
    return [...Map.groupBy(rows, storageId).values()]
      .slice(0, maxProbed)
      .flatMap((views) => views.slice(0, 1))
      .filter(({ id }) => context.gathered.storageChecks.quietSec(id) >= quietSec)
      .filter(({ node }) => pvestatdSilenceSec(node, context) <= pvestatdRoundSec)
      .map(({ id }) => ({ id }))
  },
  async read({ id }, { api, signal, clusterState, gathered }) {
    const row = clusterState.storages.get(id)
    if (!row) return
    const error = await probeStorage(api, row, { signal })
    // A busy file server misses a single check now and then, so a second probe has to confirm it.
    if (error !== null)
      gathered.storageChecks.noteFailure({ node: row.node, text: `storage '${row.storage}': ${error}` })
  },
}
