import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../cluster.ts'
import type { ConnectionService } from './service.ts'

const everyMs = 10 * 60_000
/** The minimum interval between lookups, and so the longest that a new member or certificate waits. */
const recheckMs = 3_000

/**
 * Learns the other nodes' addresses when the cluster returns, when a node joins or is removed, and every ten minutes:
 * with a single address, Steward would lose the whole cluster when that node dies. A renewed certificate is learnt as
 * soon as it is seen, because the next node may get a new one a moment later.
 */
export function createEndpointDiscovery({
  clock,
  log,
  connections,
}: {
  clock: Clock
  log: Log
  connections: ConnectionService
}) {
  const learned = new WeakMap<Cluster, { since: number; members: string; seen: string | undefined; atMs: number }>()
  const checkedMs = new WeakMap<Cluster, number>()
  const checked = new WeakMap<Cluster, { seen: string; atMs: number }>()

  /** Runs even while disconnected: a standalone node has no other address that could vouch for its new certificate. */
  async function checkCertificate(cluster: Cluster, seen: string | undefined) {
    const last = checked.get(cluster)
    if (seen === undefined || (last?.seen === seen && clock.monotonic() - last.atMs < everyMs)) return
    checked.set(cluster, { seen, atMs: clock.monotonic() })
    await connections.acceptRenewed(cluster).catch((error: unknown) => {
      log.info({ err: error, cluster: cluster.record.id }, 'a new certificate could not be checked')
    })
  }

  return async (cluster: Cluster) => {
    if (learned.has(cluster) && clock.monotonic() - (checkedMs.get(cluster) ?? 0) < recheckMs) return
    checkedMs.set(cluster, clock.monotonic())
    const connection = cluster.connection().state
    if (connection.state === 'certificate-changed') await checkCertificate(cluster, connection.seen)
    if (connection.state !== 'connected') return
    await checkCertificate(cluster, connection.changed?.seen)
    const last = learned.get(cluster)
    const members = cluster.members().join()
    const seen = connection.changed?.seen
    const isSame =
      last?.since === connection.since && last.members === members && (seen === undefined || last.seen === seen)
    if (isSame && clock.monotonic() - last.atMs < everyMs) return
    learned.set(cluster, { since: connection.since, members, seen, atMs: clock.monotonic() })
    await connections.learnNodes(cluster).catch((error: unknown) => {
      log.info({ err: error, cluster: cluster.record.id }, 'the other addresses could not be learnt')
    })
  }
}
