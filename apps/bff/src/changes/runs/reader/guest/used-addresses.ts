import {
  isLocalOnly,
  isSettingEnabled,
  sortedNumberedKeys,
  parseDisks,
  parseProperty,
  normalizeAddress,
  type ConfigValues,
} from '@steward/pve-format'
import { PveError, type PveApi } from '@steward/pve-client'
import type { PveReader, UsedAddress, UsedAddresses } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import type { GuestConfigs } from '../../../../pve/readers/fresh-configs.ts'
import type { ReaderView } from '../reader-context.ts'

type Deps = { api: () => PveApi; view: ReaderView; entry: PveReader['entry'] }

/** The current configurations, or the last readings if there is no poller. */
export const readCurrentConfigs = async ({ poller }: ReaderView, api: () => PveApi): Promise<GuestConfigs> =>
  (await poller.configsNow?.(api)) ?? poller.gathered().inputs.guestConfigs.read

/** Addresses that no guest may get: a second machine with a node's address would cut that node off. */
export async function readUsedAddresses(deps: Deps): Promise<UsedAddresses> {
  const ofNodes = await addressesOfNodes(deps)
  const reported = new Set(ofNodes.used.map(({ address }) => address))
  const entry = normalizeAddress(deps.entry?.address)
  return {
    used: [
      ...ofNodes.used,
      ...(entry === null || reported.has(entry) || isLocalOnly(entry) ? [] : [{ address: entry, node: null }]),
      ...addressesOfGuests(await readCurrentConfigs(deps.view, deps.api)),
      ...reportedAddresses(deps.view),
    ],
    unread: ofNodes.unread,
  }
}

const reportedAddresses = ({ poller, view }: ReaderView): UsedAddress[] =>
  [...poller.clusterState().guests.values()].flatMap((row) =>
    (view.access.row.guests(row)?.addresses ?? []).flatMap(({ text, toldAt }) => {
      const address = toldAt === null ? null : normalizeAddress(text)
      return address === null ? [] : [{ address, vmid: row.vmid, isReported: true as const }]
    }),
  )

/** Addresses that PVE assigns: by cloud-init, and directly to containers. Templates never start. */
const addressesOfGuests = (configs: GuestConfigs): UsedAddress[] =>
  [...configs].flatMap(([id, { value }]) =>
    isSettingEnabled(value.values, 'template')
      ? []
      : addressesIn(value.values).map((address) => ({ address, vmid: Number(id) })),
  )

function addressesIn(values: ConfigValues): string[] {
  const isContainer = 'rootfs' in values
  const hasOwnNetwork = parseProperty(values['cicustom'] ?? '').options['network'] !== undefined
  if (!isContainer && (hasOwnNetwork || !parseDisks(values).some(({ role }) => role === 'cloudinit'))) return []
  return sortedNumberedKeys(values, isContainer ? /^net\d+$/ : /^ipconfig\d+$/).flatMap((key) => {
    const { ip, ip6 } = parseProperty(values[key] ?? '').options
    return [ip, ip6].flatMap((text) => normalizeAddress(text) ?? [])
  })
}

type OfNode = { name: string; addresses: readonly (string | null | undefined)[]; gateways?: OfNode['addresses'] }

/**
 * The nodes' addresses, from the cluster's status, its corosync links, and the last poll of the interfaces, which would
 * otherwise cost a call each.
 */
async function addressesOfNodes({ api, view }: Deps): Promise<{ used: UsedAddress[]; unread: string[] }> {
  const nodes = [...view.poller.clusterState().nodes.values()]
  const networks = view.poller.gathered().inputs.nodeNetwork.read
  const links = await unlessRefused(api().call('clusterConfigNodes', {}))
  const interfaces = await Promise.all(
    nodes.map(async ({ name, ...node }) => {
      const known = networks.get(name)?.value.interfaces
      const rows =
        known ?? (reachOf(node).isMember ? await unlessRefused(api().call('nodeNetwork', { node: name })) : null)
      return {
        name,
        addresses: rows?.flatMap((row) => [row.cidr ?? row.address, row.address6]) ?? null,
        gateways: rows?.flatMap((row) => [row.gateway, row.gateway6]) ?? [],
      }
    }),
  )
  const all: OfNode[] = [
    ...nodes.map(({ name, address }) => ({ name, addresses: [address] })),
    ...(links ?? []).map((row) => ({
      name: row.node,
      addresses: Object.entries(row).map(([key, value]) => (/^ring\d_addr$/.test(key) ? String(value) : null)),
    })),
    ...interfaces.map(({ name, addresses, gateways }) => ({ name, addresses: addresses ?? [], gateways })),
  ]
  return {
    used: all.flatMap(({ name, addresses, gateways = [] }) => [
      ...known(addresses).map((address) => ({ address, node: name })),
      ...known(gateways).map((address) => ({ address, node: name, gateway: true as const })),
    ]),
    unread: interfaces.flatMap(({ name, addresses }) => (addresses === null ? [name] : [])),
  }
}

const known = (texts: OfNode['addresses']) =>
  texts.flatMap((text) => {
    const address = normalizeAddress(text)
    return address === null || isLocalOnly(address) ? [] : [address]
  })

/**
 * The rows of a list; null without members, as on a single node, or without permission to see a node's network. The
 * other sources still count.
 */
async function unlessRefused<Row>(pending: Promise<{ data: readonly Row[] }>): Promise<readonly Row[] | null> {
  try {
    return (await pending).data
  } catch (error) {
    if (error instanceof PveError && error.kind !== 'unauthorized') return null
    throw error
  }
}
