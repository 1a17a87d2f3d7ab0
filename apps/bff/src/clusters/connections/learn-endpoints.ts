import type { PveApi } from '@steward/pve-client'
import { isLoopback } from '@steward/pve-format'
import type { StoredConnection, StoredEndpoint } from '../../data/store/tables/connections.ts'

/** A removed node is watched for this long, in case it starts again with its old configuration. */
const removedKeptSec = 90 * 24 * 3600
const pvePort = 8006

/**
 * Reads the other nodes' addresses (`/cluster/status`) and certificates (`ssl_fingerprint` in `/nodes`) over the pinned
 * connection. Addresses that a user confirmed are never replaced; those from the cluster are updated. A PVE that is
 * reached through loopback reports addresses that are valid only on its side of the tunnel, so nothing is learnt from
 * it. Returns null if nothing is new.
 */
export async function learnEndpoints(
  record: StoredConnection,
  api: PveApi,
  now: number,
): Promise<{ endpoints: StoredEndpoint[]; name?: string } | null> {
  const nodes = (await api.call('nodes', {})).data
  const status = await api.call('clusterStatus', {}).catch(() => null)
  const rows = status?.data ?? []
  const first = record.endpoints[0]
  const clusterRow = rows.find((row) => row.type === 'cluster')
  const clusterName = clusterRow?.name ?? (nodes.length === 1 ? nodes[0]?.node : undefined)
  const named = record.endpoints.map((endpoint) =>
    endpoint.node === null && endpoint.fingerprint !== null
      ? { ...endpoint, node: nodes.find((node) => node.ssl_fingerprint === endpoint.fingerprint)?.node ?? null }
      : endpoint,
  )
  // The port of a proxy in front of PVE says nothing about the nodes behind it.
  const isNode = first?.port !== 443 && nodes.some((node) => node.ssl_fingerprint === first?.fingerprint)
  const portOfNodes = isNode && first ? first.port : pvePort
  const withPort = (endpoint: StoredEndpoint): StoredEndpoint =>
    // Earlier releases gave learnt addresses the proxy's port.
    first?.port === 443 &&
    endpoint.port === 443 &&
    endpoint.host !== first.host &&
    endpoint.from === 'cluster' &&
    rows.some(({ ip }) => ip === endpoint.host)
      ? { ...endpoint, port: pvePort }
      : endpoint
  const held = named.map(withPort).flatMap((endpoint): StoredEndpoint[] => {
    const reported = nodes.find((node) => node.node === endpoint.node)
    if (reported) {
      const { removedAt: _, ...member } = endpoint
      // Values from the cluster may be updated by the cluster, such as a renewed certificate, over a connection that is
      // still trusted.
      return [
        endpoint.from === 'cluster'
          ? { ...member, fingerprint: reported.ssl_fingerprint ?? member.fingerprint }
          : member,
      ]
    }
    // Only a node with quorum can know that another was removed.
    if (endpoint.node === null || !clusterRow?.quorate) return [endpoint]
    const { removedAt = now } = endpoint
    return now - removedAt > removedKeptSec ? [] : [{ ...endpoint, removedAt }]
  })
  const learned: StoredEndpoint[] = []
  if (first && !isLoopback(first.host)) {
    for (const node of nodes) {
      const address = rows.find((row) => row.type === 'node' && row.name === node.node)?.ip
      const known = named.some((endpoint) => endpoint.node === node.node || endpoint.host === address)
      if (address && node.ssl_fingerprint && !known)
        learned.push({
          node: node.node,
          host: address,
          port: portOfNodes,
          fingerprint: node.ssl_fingerprint,
          from: 'cluster',
        })
    }
  }
  const endpoints = [...held, ...learned]
  const rename = clusterName && record.name === first?.host ? { name: clusterName } : {}
  const changed = JSON.stringify(endpoints) !== JSON.stringify(record.endpoints) || 'name' in rename
  return changed ? { endpoints, ...rename } : null
}
