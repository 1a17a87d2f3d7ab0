import { createApi, createTransport, parseHostAndPort, PveError } from '@steward/pve-client'
import type { StoredEndpoint } from '../../data/store/tables/connections.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { ClusterRegistry } from '../registry.ts'
import { isAllowedAddress } from '../../runtime/allowed-addresses.ts'

export function parseAddressInput(text: string) {
  try {
    return parseHostAndPort(text)
  } catch (error) {
    throw new AppError('address-invalid', error instanceof Error ? error.message : 'This is not an address.', {
      fields: { address: 'invalid' },
    })
  }
}

/** The host of an address as users type it, without port and scheme. */
export function parseHostInput(text: string): string {
  const bare = text.replace(/^\[(.*)\]$/, '$1')
  const { host } = parseAddressInput(bare)
  if (host !== bare) throw new AppError('address-invalid', `"${text}" is not a host.`, { fields: { host: 'invalid' } })
  return host
}

/** The connection that has a node with this certificate. */
export const findClusterByFingerprint = (registry: ClusterRegistry, fingerprint: string) =>
  registry
    .all()
    .find(
      ({ record }) =>
        record.reading !== null &&
        record.endpoints.some((item) => item.fingerprint === fingerprint && item.removedAt === undefined),
    )

/**
 * Throws if a node with this certificate is already connected. A certificate belongs to one node, and a node to one
 * cluster.
 */
export function assertNodeNotConnected(registry: ClusterRegistry, fingerprint: string) {
  const known = findClusterByFingerprint(registry, fingerprint)
  if (known)
    throw new AppError('cluster-known', `This node belongs to "${known.record.name}", which is already connected.`, {
      reason: { key: 'cluster-known-as', params: { name: known.record.name } },
    })
}

/** Throws if the name is taken: two clusters with the same name would be ambiguous on the sign-in page. */
export function assertClusterNameFree(registry: ClusterRegistry, name: string, own?: string) {
  const normalized = name.trim().toLowerCase()
  const other = registry
    .all()
    .find(({ record }) => record.id !== own && record.reading !== null && record.name.toLowerCase() === normalized)
  if (other)
    throw new AppError('bad-input', `Another cluster is called "${name}".`, {
      reason: { key: 'cluster-name-taken', params: { name } },
      fields: { name: 'taken' },
    })
}

/** Removes an earlier attempt that ended before a way of reading was chosen. */
export async function dropUnfinishedConnection(registry: ClusterRegistry, endpoint: StoredEndpoint) {
  for (const cluster of registry.all()) {
    const { record } = cluster
    if (
      record.reading === null &&
      record.endpoints.some((item) => item.host === endpoint.host && item.port === endpoint.port)
    )
      await registry.remove(record.id)
  }
}

/** Sends the only call that PVE answers without a sign-in, to make sure that this is PVE and not another device. */
export async function assertIsProxmox(endpoint: StoredEndpoint) {
  const transport = createTransport({
    endpoints: [{ name: endpoint.host, host: endpoint.host, port: endpoint.port, fingerprint: endpoint.fingerprint }],
    isAllowedAddress,
  })
  try {
    await createApi(transport, { kind: 'none' }).call('accessDomains', {})
  } catch (error) {
    if (
      error instanceof PveError &&
      ['bad-reply', 'not-in-this-version', 'too-large', 'bad-request'].includes(error.kind)
    )
      throw new AppError('not-proxmox', 'A server responds at this address, but it is not Proxmox VE.', {
        cause: error,
      })
    throw error
  } finally {
    await transport.close()
  }
}

/**
 * Picks an unused cluster id and reserves it at once: two clusters that are added at the same moment must not share
 * stored data.
 */
export function reserveClusterId(registry: ClusterRegistry, name: string): string {
  const base =
    name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-+|-+$/g, '')
      .slice(0, 40) || 'cluster'
  for (let number = 1; ; number += 1) {
    const id = number === 1 ? base : `${base}-${number}`
    if (registry.claim(id)) return id
  }
}
