import type { NodeInterface } from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import type { LinkedMember } from '../cluster/corosync-text.ts'
import { corosyncEditSteps, type CorosyncEditReadings } from '../cluster/corosync.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import {
  findInterface,
  reloadNetwork,
  removeInterface,
  saveInterfaceStep,
  type InterfaceSettings,
  type InterfaceWrite,
} from '../shared/node/network.ts'

export type HostsFile = { node: string; text: string; digest: string }

export type AddressMove = InterfaceWrite & {
  from: InterfaceSettings
  oldAddress: string
  newAddress: string
  /** The interface that has the new address while both are in use. */
  alias: string
  aliasCidr: string
  isAdded: boolean
  /** All interfaces at the time of the plan. */
  interfaces: readonly NodeInterface[]
  peers: readonly string[]
  hosts: readonly HostsFile[]
  corosync: { members: LinkedMember[]; readings: CorosyncEditReadings } | null
  restartsFileSystem: boolean
  restartsFirewall: boolean
  /** Steward calls the node at the old address. */
  isEndpoint: boolean
  /** What works with both addresses also works without the old one: no route changes, and no DNS name is involved. */
  isProven: boolean
}

export const replaceHostsAddress = (text: string, from: string, to: string): string =>
  text.replaceAll(/(?<=^[ \t]*)\S+/gm, (address) => (address === from ? to : address))

/** Undoing single steps could remove an address that corosync already uses. */
const noUndo = (): Step['undo'] => ({ notPossible: say('address.undo') })

export function addressSteps(move: AddressMove): Step[] {
  const { node, name, alias, corosync, oldAddress, newAddress } = move
  const add = saveInterfaceStep({
    node,
    name: alias,
    type: 'alias',
    from: null,
    to: { cidr: move.aliasCidr, autostart: '1' },
  })
  return [
    ...(move.isAdded
      ? []
      : [
          {
            ...add,
            id: 'add',
            undo: noUndo(),
            guard: async (pve: PveReader) =>
              findInterface(name, await pve.node.network(node))?.settings['cidr'] === move.from['cidr']
                ? ((await add.guard?.(pve)) ?? null)
                : say('network.changed', { name }),
          },
          reloadStep(move, alias, { id: 'add-apply', title: say('address.add-step', { address: newAddress }) }),
        ]),
    reachStep(move, 'reach'),
    ...move.hosts.map((file) => hostsStep(move, file)),
    ...(corosync ? corosyncEditSteps(corosync, corosync.readings) : []),
    ...(move.restartsFileSystem ? [fileSystemStep(move)] : []),
    ...(move.restartsFirewall ? [firewallStep(move)] : []),
    connectionStep(move),
    removeAliasStep(move),
    { ...saveInterfaceStep(move), undo: noUndo() },
    ...(move.isProven
      ? [
          reloadStep(move, name, { id: 'apply', title: say('address.remove-step', { address: oldAddress }) }),
          reachStep(move, 'reach-again'),
        ]
      : []),
  ]
}

/** Applies this run's pending changes, after which `holder` has the new address. */
function reloadStep(
  { node, name, alias, from, to, interfaces, aliasCidr }: AddressMove,
  holder: string,
  named: Pick<Step, 'id' | 'title'>,
): Step {
  // Earlier releases gave the alias the final prefix.
  const accepted = holder === name ? [to['cidr']] : [aliasCidr, to['cidr']]
  // PVE's diff would not do: it also has the lines that PVE spells differently.
  const othersIn = (all: readonly NodeInterface[]) =>
    all
      .flatMap((other) =>
        other.name === name || other.name === alias ? [] : [JSON.stringify([other.name, other.settings])],
      )
      .toSorted()
      .join()
  return {
    ...named,
    act: {
      ...reloadNetwork(node),
      mayDisconnect: {
        says: say('network.cut-off', { node }),
        back: {
          says: say('network.way-back', { node }),
          commands: [from, to].map(({ cidr }) => `ip address replace ${cidr} dev ${name}`),
        },
      },
    },
    provenByTask: true,
    async guard(pve) {
      const now = await pve.node.network(node)
      const expected = Object.entries(holder === name ? to : from)
      const isOwn =
        accepted.includes(findInterface(holder, now)?.settings['cidr']) &&
        expected.every(([key, value]) => findInterface(name, now)?.settings[key] === value) &&
        othersIn(now.interfaces) === othersIn(interfaces)
      return isOwn ? null : say('network.changed-since', { node })
    },
    async verify(pve) {
      const now = await pve.node.network(node)
      return now.changes === null && accepted.includes(findInterface(holder, now)?.settings['cidr'])
        ? null
        : say('network.not-applied', { node })
    },
    waitSec: 60,
    undo: noUndo(),
  }
}

const reachStep = ({ node, peers, isEndpoint, newAddress: address }: AddressMove, id: string): Step => ({
  id,
  title: say('address.reach-step', { node, address }),
  act: null,
  async verify(pve) {
    if (isEndpoint && !(await pve.node.answersAt(node, address)))
      return say('address.unreached', { from: 'Steward', node, address })
    for (const from of peers)
      if ((await pve.node.reaches(from, address, 'pve')) !== true)
        return say('address.unreached', { from, node, address })
    return null
  },
  waitSec: 30,
  undo: 'nothing-to-undo',
})

function hostsStep({ oldAddress, newAddress }: AddressMove, { node, text, digest }: HostsFile): Step {
  const data = replaceHostsAddress(text, oldAddress, newAddress)
  const isWritten = async (pve: PveReader) =>
    (await pve.get('/nodes/{node}/hosts', { node })).data.trim() === data.trim()
  return {
    id: `hosts-${node}`,
    title: say('address.hosts-step', { node }),
    act: pveshAct('POST /nodes/{node}/hosts', { path: { node }, parameters: { data, digest } }),
    change: [{ what: '/etc/hosts', from: oldAddress, to: newAddress }],
    isAlreadyDone: isWritten,
    verify: async (pve) =>
      (await isWritten(pve)) ? null : say('address.still-used', { by: '/etc/hosts', address: oldAddress }),
    undo: noUndo(),
  }
}

/** pmxcfs resolves its node's name only at its start, and the other nodes use that address (pve-cluster: pmxcfs.c). */
const fileSystemStep = ({ node, oldAddress, newAddress }: AddressMove): Step => ({
  id: 'file-system',
  title: say('address.restart-step', { node, service: 'pve-cluster' }),
  act: { kind: 'shell', node, command: { name: 'service-restart', service: 'pve-cluster' } },
  async verify(pve) {
    const member = (await pve.cluster.membership())?.members.find(({ name }) => name === node)
    return member?.online && member.address === newAddress
      ? null
      : say('address.still-used', { by: 'pve-cluster', address: oldAddress })
  },
  waitSec: 90,
  undo: 'nothing-to-undo',
})

/** The firewall derives its local network from the node's address, once. */
function firewallStep({ node }: AddressMove): Step {
  const service = 'pve-firewall'
  return {
    id: 'firewall',
    title: say('address.restart-step', { node, service }),
    act: pveshAct('POST /nodes/{node}/services/{service}/restart', {
      path: { node, service },
      task: { types: ['srvrestart'], id: service },
    }),
    provenByTask: true,
    verify: async (pve) =>
      (await pve.node.service(node, service)) === 'running' ? null : say('address.stopped', { service }),
    undo: 'nothing-to-undo',
  }
}

/** The server moves its connection when a run has come to this step, and takes both addresses from `change`. */
const connectionStep = ({ node, oldAddress, newAddress }: AddressMove): Step => ({
  id: 'connection',
  title: say('address.connection-step'),
  act: null,
  change: [{ what: node, from: oldAddress, to: newAddress }],
  verify: async (pve) =>
    (await pve.node.endpoints(node)).includes(oldAddress)
      ? say('address.still-used', { by: 'Steward', address: oldAddress })
      : null,
  waitSec: 90,
  undo: 'nothing-to-undo',
})

function removeAliasStep({ node, alias: name }: AddressMove): Step {
  const isGone = async (pve: PveReader) => findInterface(name, await pve.node.network(node)) === null
  return {
    id: 'remove',
    title: say('network.remove-step', { name }),
    act: removeInterface(node, name),
    isAlreadyDone: isGone,
    verify: async (pve) => ((await isGone(pve)) ? null : say('network.not-saved', { name })),
    undo: noUndo(),
  }
}
