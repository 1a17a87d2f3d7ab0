import type { RunCheck } from '@steward/contracts'
import { isHostAddress, isOnLink } from '@steward/pve-format'
import * as z from 'zod'
import { corosyncEditChecks, readCorosyncEdit, type CorosyncEditReadings } from '../cluster/corosync.ts'
import { membershipLock } from '../cluster/create.ts'
import { block, defineRunbook, listChecks, inform, warn } from '../define-runbook.ts'
import { networkInterface, node as nodeField } from '../form/fields.ts'
import type { MemberNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { readStorageConfigs } from '../storage/config/resource.ts'
import { addressSteps, replaceHostsAddress, type AddressMove, type HostsFile } from './address-steps.ts'
import { addressOf, isHostName } from '../shared/node/corosync-addresses.ts'
import { chosenNode, cidr, gateway } from './inputs.ts'
import {
  findInterface,
  interfaceSettingsChecks,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  suggestNetworkApply,
  type NetworkReadings,
} from '../shared/node/network.ts'

const Input = z.object({
  node: nodeField({ given: true }),
  name: networkInterface({ node: chosenNode, given: true, label: 'network.name' }),
  cidr: cidr({ label: 'address.new', help: 'address.new-why' }),
  gateway: gateway({ help: 'address.gateway-why' }).optional(),
})
type Input = z.infer<typeof Input>

type Readings = NetworkReadings & {
  /** Empty for a single node. */
  members: readonly MemberNow[]
  /** null if the node or another member is offline. */
  surroundings: {
    /** The files that name the old address. */
    hosts: readonly HostsFile[]
    corosyncEdit: CorosyncEditReadings | null
    mayHaveCeph: boolean
    hasFirewall: boolean
    isTaken: boolean
    /** The hosts at which Steward calls this node. */
    endpoints: readonly string[]
    remoteStorages: readonly string[]
  } | null
}

/** Gives a node another IPv4 address. It has both until everything that Steward can change uses the new one. */
export const nodeAddress = defineRunbook<Input, Readings>({
  id: 'node-address',
  input: Input,
  form: { title: 'address.form' },
  locks: () => [membershipLock],
  read,
  title: ({ node, cidr: address }) => say('address.title', { node, address }),
  checks,
  steps: (input, readings) => addressSteps(moveOf(input, readings)),
  impact: () => ({ downtime: 'maybe', data: 'none', says: say('address.costs') }),
  confirm: ({ node }) => node,
  permissions: [networkPermission, { privilege: 'Sys.Modify', on: '/' }, { privilege: 'Sys.Audit', on: '/' }],
  next: (input, readings) => (moveOf(input, readings).isProven ? [] : suggestNetworkApply(input.node)),
  alternatives(input, readings) {
    const { node, alias: name } = moveOf(input, readings)
    return [{ runbook: 'network-remove', input: { node, name }, title: say('network.remove-title', { node, name }) }]
  },
})

async function read(input: Input, pve: PveReader): Promise<Readings> {
  const network = await readNetwork(input.node, pve)
  const members = (await pve.cluster.membership())?.members ?? []
  const basics = { ...network, members, surroundings: null }
  if (!network.online || members.some(({ online }) => !online)) return basics
  const { node, peers, oldAddress, newAddress } = moveOf(input, basics)
  const [hosts, ceph, firewall, endpoints, storages, guests, ofPeers] = await Promise.all([
    Promise.all(
      [node, ...peers].map(async (name) => {
        const { data: text, digest = '' } = await pve.get('/nodes/{node}/hosts', { node: name })
        return { node: name, text, digest }
      }),
    ),
    pve.safety.ceph(node),
    pve.node.service(node, 'pve-firewall'),
    pve.node.endpoints(node),
    readStorageConfigs(pve),
    pve.cluster.usedAddresses(),
    Promise.all(peers.map((peer) => pve.node.addresses(peer))),
  ])
  const corosyncEdit = network.corosync?.includes(oldAddress)
    ? await readCorosyncEdit({ members: relinked(members, oldAddress, newAddress) }, pve)
    : null
  return {
    ...basics,
    surroundings: {
      hosts: hosts.filter(({ text }) => replaceHostsAddress(text, oldAddress, newAddress) !== text),
      // The node has the new address by the time that the file is written.
      corosyncEdit: corosyncEdit && { ...corosyncEdit, foreign: [] },
      mayHaveCeph: ceph !== 'none',
      hasFirewall: firewall === 'running',
      isTaken:
        [...guests.used, ...ofPeers.flat()].some(({ address }) => address === newAddress) ||
        storages.some(({ settings }) => settings['server'] === newAddress),
      endpoints,
      remoteStorages: storages
        .flatMap(({ id, settings }) => ((settings['server'] ?? settings['portal']) ? [id] : []))
        .toSorted(),
    },
  }
}

const relinked = (members: readonly MemberNow[], from: string, to: string) =>
  members.map(({ name, votes, links }) => ({
    name,
    votes,
    links: Object.fromEntries(Object.entries(links).map(([link, address]) => [link, address === from ? to : address])),
  }))

function moveOf({ node, name, ...wanted }: Input, readings: Readings): AddressMove {
  const { interfaces, members, surroundings } = readings
  const { type = 'bridge', settings: from = {} } = findInterface(name, readings) ?? {}
  const to = { ...from, cidr: wanted.cidr, ...(wanted.gateway && { gateway: wanted.gateway }) }
  const [oldAddress, newAddress] = [addressOf(from['cidr']), addressOf(wanted.cidr)]
  const aliases = Array.from({ length: interfaces.length + 1 }, (_, index) => `${name}:${index}`)
  const keepsSubnet =
    from['cidr']?.split('/')[1] === wanted.cidr.split('/')[1] && isOnLink(oldAddress, wanted.cidr) === true
  // Linux deletes a subnet's second address with its first, and ifupdown2 may miss that and leave the node without any.
  const aliasCidr = keepsSubnet ? `${newAddress}/32` : wanted.cidr
  // An earlier attempt may have added the address already.
  const added = aliases.find((alias) =>
    [aliasCidr, wanted.cidr].includes(findInterface(alias, readings)?.settings['cidr'] ?? ''),
  )
  const endpoints = surroundings?.endpoints ?? []
  const keepsRoutes = keepsSubnet && to.gateway === from['gateway']
  return {
    node,
    name,
    type,
    from,
    to,
    oldAddress,
    newAddress,
    alias: added ?? aliases.find((alias) => findInterface(alias, readings) === null) ?? '',
    aliasCidr,
    interfaces,
    isAdded: added !== undefined,
    peers: members.flatMap((member) => (member.name === node ? [] : [member.name])),
    hosts: surroundings?.hosts ?? [],
    corosync: surroundings?.corosyncEdit
      ? { members: relinked(members, oldAddress, newAddress), readings: surroundings.corosyncEdit }
      : null,
    restartsFileSystem: members.some((member) => member.name === node && member.address === oldAddress),
    restartsFirewall: surroundings?.hasFirewall ?? false,
    isEndpoint: endpoints.includes(oldAddress),
    isProven: keepsRoutes && !endpoints.some(isHostName),
  }
}

function checks(input: Input, readings: Readings): RunCheck[] {
  const { surroundings, members, interfaces } = readings
  const move = moveOf(input, readings)
  const { node, name, oldAddress, newAddress: address, corosync } = move
  if (!readings.online) return [nodeOnlineCheck(node, readings)]
  if (!surroundings) return [block('members', say('address.members-offline'))]
  if (readings.changes !== null)
    return [
      {
        ...block('pending', say('address.pending', { node })),
        instead: { runbook: 'network-discard', input: { node } },
      },
    ]
  // PVE accepts no name for an alias of an interface such as vmbr0.10.
  if (oldAddress === '' || name.includes('.') || !['bridge', 'bond', 'vlan', 'eth'].includes(move.type))
    return [block('name', say('address.unsupported', { name }))]
  if (oldAddress === address) return [block('same', say('address.same', { name, address }))]
  const link = Object.values(members.find((member) => member.name === node)?.links ?? {}).find(isHostName)
  if (link !== undefined) return [block('link', say('address.link-name', { link }))]
  const router = move.to['gateway']
  const isOwn = interfaces.some((other) => other.name !== move.alias && addressOf(other.settings['cidr']) === address)
  if (surroundings.isTaken || isOwn || router === address || !isHostAddress(input.cidr))
    return [block('free', say('address.taken', { address }))]
  const { mayHaveCeph, remoteStorages } = surroundings
  return listChecks(
    mayHaveCeph && block('ceph', say('address.ceph')),
    router !== undefined &&
      !isOnLink(router, input.cidr) &&
      block('route', say('address.gateway-outside', { gateway: router, address: input.cidr })),
    interfaceSettingsChecks(move, readings),
    corosync && corosyncEditChecks(corosync, corosync.readings),
    warn('free', say('address.free', { address })),
    remoteStorages.length > 0 &&
      warn('storages', say('address.storages', { address, names: remoteStorages.join(', ') })),
    warn('others', say('address.others', { address: oldAddress })),
    !move.isProven && warn('last', say('address.last-apply', { address: oldAddress })),
    inform('certificate', say('address.certificate')),
  )
}
