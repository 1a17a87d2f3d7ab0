import { isStorageMeasured } from '@steward/verdicts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound, RoundContext } from '../scheduler/round.ts'
import { readableNodes, pvestatdLastWroteAt } from './pvestatd.ts'

/**
 * For this call PVE queries all storages of the node, and one that hangs would block a worker. pvestatd also queries
 * them before it sleeps, so if it wrote within this time, all have just responded.
 */
const answeredWithinSec = 5
const wroteJustNow = (context: RoundContext) => (node: string) =>
  context.nowSec() - pvestatdLastWroteAt(node, context) <= answeredWithinSec

const storagesOn = (node: string, { clusterState }: RoundContext): string =>
  [...clusterState.storages.values()]
    .flatMap((row) => (row.node === node && isStorageMeasured(row) ? [row.storage] : []))
    .toSorted()
    .join()

/**
 * Reads each storage's reserved space, which can never be used. Neither the cluster's list nor the history has it, and
 * it rarely changes.
 */
export const reservedSpaceRound: PollingRound = {
  id: 'storageRoom',
  section: 'nodeDetails',
  everySec: { watched: 600, idle: 1800 },
  slow: true,
  refusedRetryMs: forbiddenRetryMs * 5,
  // A new storage is asked for at once: until then its size would include the reserved space, unlike the others'.
  targets: (context) =>
    readableNodes(context)
      .filter(wroteJustNow(context))
      .map((node) => ({ id: node, due: storagesOn(node, context) })),
  async read({ id: node }, { api, signal, gathered }) {
    const { data } = await api.call('nodeStorage', { node, enabled: true }, { signal })
    for (const { storage, active, total, used, avail } of data)
      if (active && total !== undefined && used !== undefined && avail !== undefined)
        gathered.reserved.set(`${node}/${storage}`, Math.max(0, total - used - avail))
  },
}
