import { addressesInHostsFile } from '@steward/pve-format'
import { PveUnreachable, ReadRefused, SecondFactorNeeded } from '../reader/errors.ts'
import type { AddressNow, MemberNow, PveReader, StorageSettings } from '../pve-reader.ts'
import type { WithOptional } from '../stored-readings.ts'
import {
  isSameStorage,
  readGuestsToMove,
  upgradeGuestsToMove,
  storagesUsableOn,
  type GuestsToMove,
} from './guests-to-move.ts'
import { parseNodeLine, joiningNodeTarget, type JoinInput } from './join-input.ts'
import { looksLikeIpAddress, isInSameSubnet } from './links.ts'
import { readLocalSettings, type LocalSettingNames } from './local-settings.ts'
import { qdeviceHost } from './qdevice.ts'

export type JoiningNodeReadings = {
  name: string
  version: string | null
  /** How many seconds the joining node's clock is ahead of the member's. */
  ahead: number
  /** The name of the cluster that the node already belongs to. */
  member: string | null
  /** The node was removed from this cluster but still has the old configuration. */
  former: boolean | null
  corosync: 'running' | 'stopped' | 'unknown'
  addresses: AddressNow[]
  /** The addresses that its /etc/hosts gives its own name; null if the file was not read. */
  inHostsFile: string[] | null
  guests: { vmid: number; name: string }[]
  /** Guests of former members whose files remain on the node: PVE counts them as guests. */
  filed: number[]
  /** The node's guests; only read if they are to move into the cluster too. */
  luggage: GuestsToMove | null
  /** Storages that only the joining node has. They are lost, because the cluster's list replaces the node's. */
  storages: string[]
  /** Storages of the joining node that the cluster restricts to other nodes. */
  restricted: string[]
  /** Other settings that the cluster does not have. */
  settings: Partial<Record<keyof LocalSettingNames, string[]>>
  /** Whether each side can connect to the other. */
  reaches: boolean | null
  reached: boolean | null
}

export type JoinReadings = {
  cluster: string | null
  quorate: boolean
  members: (Omit<MemberNow, 'links'> & { links: Record<string, string> })[]
  /** The member through which the node joins. */
  peer: string | null
  versions: Record<string, string | null>
  qdevice: string | null
  /** Whether that member accepts root's password; otherwise PVE's message. null: it could not be tried. */
  password: 'fits' | 'second-factor' | { words: string } | null
  /** Further nodes that join after the first, in this order. */
  others: Arrival[]
} & Arrival

type Arrival = {
  joining: JoiningNodeReadings | null
  /** Why the joining node could not be read. */
  away: string | null
  hasSecondFactor?: true
  /** Guests whose configuration remains from a removed node of the same name. */
  left: string[]
}

export const upgradeJoin = (old: JoinReadings): JoinReadings => ({
  ...old,
  joining: old.joining && upgradeJoining(old.joining),
  others: old.others.map((other) => ({ ...other, joining: other.joining && upgradeJoining(other.joining) })),
})

const upgradeJoining = (
  old: WithOptional<JoiningNodeReadings, 'former' | 'filed' | 'restricted' | 'settings' | 'inHostsFile'>,
): JoiningNodeReadings => ({
  former: null,
  inHostsFile: null,
  filed: [],
  restricted: [],
  settings: {},
  ...old,
  luggage: old.luggage && upgradeGuestsToMove(old.luggage),
})

export async function readJoin(input: JoinInput, pve: PveReader): Promise<JoinReadings> {
  const cluster = await pve.cluster.membership()
  const members = (cluster?.members ?? []).map((member) => ({ ...member, links: { ...member.links } }))
  // The password can be tried on the member that Steward is connected to.
  const reachable = members.filter(({ online, address, fingerprint }) => online && address && fingerprint)
  const peer = reachable.find(({ fingerprint }) => fingerprint === pve.entry?.fingerprint) ?? reachable[0] ?? null
  const nodes = await pve.cluster.nodes()
  const arrivals: Arrival[] = []
  for (const other of [input, ...input.others.map((line) => ({ ...input, ...parseNodeLine(line) }))]) {
    const taken = arrivals.flatMap(({ joining }) => joining?.luggage?.passengers.map(({ vmid }) => vmid) ?? [])
    const there = await orRefusal(async () => readJoining(other, { pve, peer, members, taken }))
    const name = there instanceof Error ? null : there.name
    arrivals.push({
      joining: there instanceof Error ? null : there,
      away: there instanceof Error ? there.message : null,
      ...(there instanceof SecondFactorNeeded && { hasSecondFactor: true }),
      left:
        name === null || members.some((member) => member.name === name)
          ? []
          : [...(await pve.node.leftoverGuests(name))],
    })
  }
  const [first = { joining: null, away: null, left: [] }, ...others] = arrivals
  return {
    cluster: cluster?.name ?? null,
    quorate: cluster?.quorate ?? false,
    members,
    peer: peer?.name ?? null,
    versions: Object.fromEntries(nodes.map((node) => [node.name, node.version])),
    qdevice: await qdeviceHost(pve, members),
    password: await tryPassword(input, pve, peer),
    ...first,
    others,
  }
}

/** The result, or PVE's reason for refusing. */
async function orRefusal<Answer>(read: () => Promise<Answer>): Promise<Answer | Error> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof ReadRefused || error instanceof PveUnreachable) return error
    throw error
  }
}

/** `taken`: VMIDs that are assigned to guests of other joining nodes. */
type From = { pve: PveReader; peer: MemberNow | null; members: readonly MemberNow[]; taken: readonly number[] }

async function readJoining(input: JoinInput, { pve, peer, members, taken }: From): Promise<JoiningNodeReadings> {
  const there = await pve.at({ stranger: joiningNodeTarget(input) })
  const member = await there.cluster.membership()
  const name = (await there.cluster.ownName()) ?? ''
  const addresses = (await there.node.addresses(name)).map((address) => ({ ...address }))
  const own = peer && chooseAddress(addresses, Object.values(peer.links))
  const storages = lostStorages(name, await there.storage.settings(), await pve.storage.settings())
  return {
    name,
    version: await there.node.version(name),
    ahead: peer ? (await there.node.clockOffset(name)) - (await pve.node.clockOffset(peer.name)) : 0,
    member: member?.name ?? null,
    former:
      member !== null && !members.some((candidate) => candidate.name === name) && remembers(member.members, members),
    corosync: await there.node.service(name, 'corosync'),
    addresses,
    inHostsFile: addressesInHostsFile((await there.get('/nodes/{node}/hosts', { node: name })).data, name),
    guests: (await there.node.guests(name)).map(({ vmid, name: guest }) => ({ vmid, name: guest })),
    filed: (await there.node.configuredElsewhere(name)).map(({ vmid }) => vmid),
    luggage: input.bring ? await readGuestsToMove({ joining: there, cluster: pve, node: name, taken }) : null,
    ...storages,
    settings: lostSettings(await readLocalSettings(there), await readLocalSettings(pve)),
    reaches: peer?.address ? await there.node.reaches(name, peer.address, 'pve') : null,
    reached: peer && own ? await pve.node.reaches(peer.name, own.address, 'pve') : null,
  }
}

/** Another cluster may have the same name and the same node names, but not at the same addresses. */
const remembers = (known: readonly MemberNow[], members: readonly MemberNow[]): boolean =>
  known.some(({ name, links }) =>
    members.some((member) => member.name === name && links['0'] !== undefined && member.links['0'] === links['0']),
  )

/**
 * The storages that a node loses by joining. The cluster may already have such a storage, so this compares locations,
 * not whether a member uses it.
 */
export function lostStorages(
  node: string,
  own: readonly StorageSettings[],
  cluster: readonly StorageSettings[],
): Pick<JoiningNodeReadings, 'storages' | 'restricted'> {
  const usable = storagesUsableOn(cluster, node)
  const lost = storagesUsableOn(own, node).filter((storage) => !usable.some((other) => isSameStorage(storage, other)))
  const isThere = (setting: StorageSettings) => cluster.some((other) => isSameStorage(setting, other))
  const names = (some: readonly StorageSettings[]) => some.map(({ storage }) => storage)
  return { storages: names(lost.filter((storage) => !isThere(storage))), restricted: names(lost.filter(isThere)) }
}

export const ownSettingsKinds = ['users', 'groups', 'roles', 'permissions', 'pools', 'jobs'] as const

/**
 * The users, roles and other settings that a node loses by joining. The cluster's files replace all of the node's in
 * `/etc/pve` (pve-cluster: src/PVE/Cluster/Setup.pm, finish_join).
 */
export const lostSettings = (own: LocalSettingNames, cluster: LocalSettingNames): JoiningNodeReadings['settings'] =>
  Object.fromEntries(
    ownSettingsKinds.flatMap((kind) => {
      const lost = own[kind].filter((name) => !cluster[kind].includes(name)).toSorted()
      return lost.length > 0 ? [[kind, lost]] : []
    }),
  )

/**
 * Tries root's password before anything changes: PVE itself checks the password only after it has begun to change the
 * joining node.
 */
async function tryPassword(
  { clusterPassword }: JoinInput,
  pve: PveReader,
  peer: MemberNow | null,
): Promise<JoinReadings['password']> {
  const { entry } = pve
  if (!entry || entry.fingerprint !== peer?.fingerprint) return null
  const refusal = await orRefusal(async () => {
    await pve.at({ stranger: { ...entry, user: 'root@pam', password: clusterPassword } })
    return null
  })
  if (refusal instanceof SecondFactorNeeded) return 'second-factor'
  return refusal === null ? 'fits' : { words: refusal.message }
}

const chooseAddress = (addresses: readonly AddressNow[], wanted: readonly string[]): AddressNow | null =>
  addresses.find((own) => wanted.some((address) => isInSameSubnet(own, address))) ?? null

type Link = { number: string; own: AddressNow | null; member: string }

/**
 * Chooses the joining node's address for each corosync link. PVE requires exactly one address for each link of the
 * cluster (pve-cluster: src/PVE/API2/ClusterConfig.pm).
 */
export function chooseJoinLinks(
  { addresses }: Pick<JoiningNodeReadings, 'addresses'>,
  { members, peer }: JoinReadings,
): Link[] {
  const { links = {}, address: known } = members.find(({ name }) => name === peer) ?? {}
  const taken = new Set<string>()
  return Object.entries(links).map(([number, member]) => {
    const own = chooseAddress(
      addresses.filter(({ address }) => !taken.has(address)),
      // Older clusters have names instead of addresses.
      [looksLikeIpAddress(member) ? member : (known ?? member)],
    )
    if (own) taken.add(own.address)
    return { number, own, member }
  })
}
