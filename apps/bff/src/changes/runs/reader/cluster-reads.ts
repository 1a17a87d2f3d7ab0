import { PveError, unresolvedNodeName, type CallReply, type PveApi } from '@steward/pve-client'
import { isLocalOnly, allowedContentOf } from '@steward/pve-format'
import type { AddressNow, MembershipNow, QdeviceNow, StorageSettings, UpdateNow } from '@steward/runbooks'
import type { Clock } from '../../../runtime/clock.ts'

/** The cluster as the answering node sees it: the nodes that it can reach (`/cluster/status`), and the configuration. */
export async function readMembership(api: PveApi): Promise<MembershipNow | null> {
  const { status, there } = await askQuorum(api)
  const cluster = status.find((row) => row.type === 'cluster')
  if (!cluster) return null
  const nodes = (await api.call('clusterConfigNodes', {}, there)).data
  const known = await readCertified(api, there, status)
  // PVE lists the members in a different order each time.
  const members = nodes.toSorted((a, b) => (a.node < b.node ? -1 : 1))
  return {
    name: cluster.name,
    version: cluster.version ?? 0,
    quorate: cluster.quorate === 1,
    members: members.map((member) => ({
      name: member.node,
      votes: member.quorum_votes ?? 1,
      links: Object.fromEntries(
        Object.entries(member).flatMap(([key, value]) => {
          const number = /^ring([0-7])_addr$/.exec(key)?.[1]
          return number !== undefined && typeof value === 'string' ? [[number, value]] : []
        }),
      ),
      address: known.get(member.node)?.pve_addr ?? null,
      fingerprint: known.get(member.node)?.pve_fp ?? null,
      online: status.some((row) => row.type === 'node' && row.name === member.node && row.online === 1),
    })),
  }
}

type There = { via?: string; timeoutMs?: number; evenIfPaused?: boolean }
type Status = CallReply<'clusterStatus'>

/** The timeout for querying a node, longer than a running node needs. */
const aliveMs = 5000

/** The options that send a call to this node and no other. */
export const viaNode = (node: string): There => ({ via: node, timeoutMs: aliveMs, evenIfPaused: true })

/**
 * A node that has lost the others reports a cluster in which only it is online, with old files. So the side with quorum
 * is used, whichever node is asked first.
 */
export async function askQuorum(api: PveApi): Promise<{ status: Status; there: There }> {
  const status = (await api.call('clusterStatus', {})).data
  const cluster = status.find((row) => row.type === 'cluster')
  if (!cluster || cluster.quorate === 1) return { status, there: {} }
  const others = status.filter(({ type }) => type === 'node')
  const sides = await Promise.all(
    others.map(async ({ name }) => {
      const there = viaNode(name)
      const other = await api.call('clusterStatus', {}, there).catch(whenSilent)
      const isQuorate = other?.data.some((row) => row.type === 'cluster' && row.quorate === 1) ?? false
      return other && isQuorate ? [{ status: other.data, there }] : []
    }),
  )
  const [side] = sides.flat()
  if (side) return side
  return { status, there: {} }
}

/** Whether this node is on the side with quorum now. */
export async function readNodeQuorum(api: PveApi, node?: string): Promise<boolean> {
  const { status } = await askQuorum(api)
  const cluster = status.find((row) => row.type === 'cluster')
  if (!cluster) return true
  if (node === undefined) return cluster.quorate === 1
  return cluster.quorate === 1 && status.some((row) => row.type === 'node' && row.name === node && row.online === 1)
}

export async function readOfflineNodes(api: PveApi): Promise<string[]> {
  const { status } = await askQuorum(api)
  return status.flatMap((row) => (row.type === 'node' && row.online !== 1 ? [row.name] : []))
}

function whenSilent(error: unknown): null {
  if (error instanceof PveError) return null
  throw error
}

/** The version of the cluster's file, which corosync may not have loaded yet. */
export async function readCorosyncFileVersion(api: PveApi): Promise<number | null> {
  const { there } = await askQuorum(api)
  const version = (await api.call('clusterConfigTotem', {}, there)).data?.config_version
  return version === undefined ? null : Number(version)
}

/**
 * While a node joins, PVE returns no certificates at all, because the new node has none yet (pve-cluster:
 * src/PVE/API2/ClusterConfig.pm). The call also fails as a whole if the address of one offline node is not known.
 */
async function readCertified(api: PveApi, there: There, status: Status): Promise<ReadonlyMap<string, Certified>> {
  try {
    const { nodelist } = (await api.call('clusterConfigJoin', {}, there)).data
    return new Map(nodelist.map((member) => [member.name, member]))
  } catch (error) {
    if (error instanceof PveError && (error.kind === 'failed' || unresolvedNodeName(error) !== null))
      return readEachCertificate(api, there, status)
    throw error
  }
}

type Certified = { pve_addr?: string | undefined; pve_fp?: string | undefined }

/** A node's API presents its custom certificate if it has one (pve-cluster: src/PVE/Cluster.pm, get_node_fingerprint). */
async function readEachCertificate(api: PveApi, there: There, status: Status) {
  const online = status.filter((row) => row.type === 'node' && row.online === 1)
  const found = online.map(async ({ name, ip }): Promise<[string, Certified]> => {
    const { data = [] } = (await api.call('nodeCertificates', { node: name }, there).catch(whenSilent)) ?? {}
    const named = (file: string) => data.find(({ filename }) => filename === file)
    return [name, { pve_addr: ip, pve_fp: (named('pveproxy-ssl.pem') ?? named('pve-ssl.pem'))?.fingerprint }]
  })
  return new Map(await Promise.all(found))
}

export async function readAddresses(api: PveApi, node: string): Promise<AddressNow[]> {
  const { data } = await api.call('nodeNetwork', { node })
  const found = data.flatMap((row) =>
    [
      { cidr: row.cidr, gateway: row.gateway, method: row.method },
      { cidr: row.cidr6, gateway: row.gateway6, method: row.method6 },
    ].flatMap(({ cidr, gateway, method }): AddressNow[] => {
      const [address = '', prefix] = cidr?.split('/') ?? []
      if (address === '' || isLocalOnly(address)) return []
      return [
        {
          address,
          prefix: Number(prefix ?? (address.includes(':') ? 128 : 32)),
          on: row.iface,
          gateway: gateway !== undefined,
          changes: method === 'dhcp' || method === 'auto',
        },
      ]
    }),
  )
  return found.toSorted((a, b) => Number(b.gateway) - Number(a.gateway))
}

export async function readClockOffset(api: PveApi, node: string, clock: Pick<Clock, 'now'>): Promise<number> {
  const askedMs = clock.now()
  const { time } = (await api.call('nodeTime', { node })).data
  return Math.round(time - (askedMs + clock.now()) / 2000)
}

/**
 * An SSH server sends the first message. A service that waits for the client's message, such as qnetd, would block a
 * worker of the node for minutes.
 */
const services = {
  pve: { scheme: 'https', port: 8006, away: /Can't connect|timeout/i },
  ssh: { scheme: 'http', port: 22, away: /Can't connect/i },
}

/**
 * Whether a node can connect to an address. Any response, even a refusal, proves a connection (pve-manager:
 * PVE/API2/Nodes.pm, query_url_metadata).
 */
export async function canNodeConnect(
  api: PveApi,
  node: string,
  { address, service }: { address: string; service: keyof typeof services },
): Promise<boolean | null> {
  const { scheme, port, away } = services[service]
  const url = `${scheme}://${address.includes(':') ? `[${address}]` : address}:${port}/`
  try {
    await api.call('nodeQueryUrl', { node, url, 'verify-certificates': false })
    return true
  } catch (error) {
    if (!(error instanceof PveError) || error.kind === 'unauthorized') throw error
    if (away.test(error.reason)) return false
    return /invalid server response/.test(error.reason) ? true : null
  }
}

export async function readQdevice(api: PveApi, there: There = {}): Promise<QdeviceNow | null> {
  const { data } = await api.call('clusterConfigQdevice', {}, there)
  const state = data['State']
  return state === undefined ? null : { host: data['QNetd host'] ?? '', state }
}

/** The options with the location of a storage's data, for all types (pve-storage: src/PVE/Storage). */
const placeKeys =
  'type path server export share portal target pool thinpool vgname datastore namespace volume monhost fs-name subdir'

export async function readUpdates(api: PveApi, node: string): Promise<UpdateNow[]> {
  const { data } = await api.call('nodeAptUpdates', { node })
  return data.map(({ Package, OldVersion, Version }) => ({ name: Package, from: OldVersion ?? null, to: Version }))
}

export async function readStorageSettings(api: PveApi): Promise<StorageSettings[]> {
  const { data } = await api.call('storageConfig', {})
  return data
    .filter(({ disable }) => disable !== 1)
    .map((row) => ({
      storage: row.storage,
      place: placeKeys
        .split(' ')
        .map((key) => JSON.stringify(row[key] ?? ''))
        .join('|'),
      content: allowedContentOf(row.content?.split(',')),
      nodes: row.nodes?.split(',') ?? null,
      chained: row['snapshot-as-volume-chain'] === 1,
    }))
}
