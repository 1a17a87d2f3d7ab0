import {
  addressesInHostsFile,
  hasAddress,
  interfaceSettingKeys,
  parseNodeInterface,
  parsePortList,
  type NodeInterface,
} from '@steward/pve-format'
import { listChecks, inform, warn } from '../../define-runbook.ts'
import type { NetworkNow } from '../../pve-reader.ts'
import { withEdits } from '../../resource/entries.ts'
import { interfaceChanges, interfaceChangeChecks, type InterfaceEdit } from '../../revert/network.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { connectionInterfaces, findInterface, type NetworkReadings } from '../../shared/node/network.ts'
import { nullIfRefused, type Context, type Part } from '../context.ts'
import { cardsIn, matchCards, renamed, type CardNames } from './cards.ts'
import { marker } from './marker.ts'
import { inAcceptedOrder } from './order.ts'

export type NetworkPlan = {
  present: NetworkReadings
  cards: CardNames
  changes: InterfaceEdit[]
  applies: boolean
  /** Only new interfaces without an address cannot cut the node off. */
  needsTimer: boolean
  /** Former bridges that the node will lack. */
  missingBridges: string[]
  nodeNotes: string
}

export const lastChanges = (changes: readonly InterfaceEdit[]): InterfaceEdit[] => [
  ...new Map(changes.map((change) => [change.name, change])).values(),
]

export const interfacesAfter = ({ present, changes }: Pick<NetworkPlan, 'present' | 'changes'>): NodeInterface[] => [
  ...present.interfaces.filter(({ name }) => !changes.some((change) => change.name === name)),
  ...lastChanges(changes).flatMap(({ to }) => to ?? []),
]

const keysWithNames = ['bridge_ports', 'slaves', 'bond-primary', 'vlan-raw-device']

function withCards(former: readonly NodeInterface[], cards: CardNames): NodeInterface[] {
  const result = former.flatMap(({ name, type, settings }) => {
    const names = keysWithNames.map((key) => [
      key,
      parsePortList(settings[key])
        .flatMap((port) => renamed(port, cards) ?? [])
        .join(' ') || null,
    ])
    const iface = renamed(name, cards)
    return iface === null ? [] : parseNodeInterface({ ...withEdits(settings, Object.fromEntries(names)), iface, type })
  })
  const empty = result.filter(
    ({ type, ports, device }) => (type === 'bond' && ports.length === 0) || (type === 'vlan' && device === null),
  )
  return empty.length === 0 ? result : withCards(result, Object.fromEntries(empty.map(({ name }) => [name, null])))
}

/** Steward, /etc/hosts and the certificate know the node by the address that was typed into the installer. */
function withAddressOf(uplink: NodeInterface | null, address: string | null, iface: NodeInterface): NodeInterface {
  if (!uplink || (address !== null && hasAddress(iface, address))) return iface
  const keys = address?.includes(':') ? ['cidr6', 'gateway6'] : ['cidr', 'gateway']
  const edits = Object.fromEntries(keys.map((key) => [key, uplink.settings[key] ?? null]))
  return { ...iface, settings: withEdits(iface.settings, edits) }
}

function changesTo(wanted: readonly NodeInterface[], present: NetworkReadings): InterfaceEdit[] {
  const lines = wanted.flatMap(({ name, type, settings }) => [
    [`${name}.type`, type],
    ...interfaceSettingKeys.flatMap((key) =>
      // PVE sets this by itself for the cards of a bond.
      key === 'autostart' && !settings[key] ? [] : [[`${name}.${key}`, settings[key] ?? null]],
    ),
  ])
  // The installer's bridge has to give up its card and its address.
  const replaced = connectionInterfaces(present).filter((name) => !findInterface(name, { interfaces: wanted }))
  return interfaceChanges(Object.fromEntries([...lines, ...replaced.map((name) => [`${name}.type`, null])]), present)
}

const byName = (interfaces: readonly NodeInterface[]): NodeInterface[] =>
  interfaces.toSorted((a, b) => a.name.localeCompare(b.name))

export async function readFormerNetwork({
  node,
  former,
  saved,
}: Pick<Context, 'node' | 'former' | 'saved'>): Promise<NetworkNow> {
  const rows = await former.get('/nodes/{node}/network', { node }).catch(nullIfRefused)
  const [address = null] = addressesInHostsFile(saved.files['/etc/hosts'] ?? '', node)
  return { interfaces: byName((rows ?? []).map(parseNodeInterface)), address, changes: null, guests: {} }
}

export async function readNetworkPlan(context: Context): Promise<Part<NetworkPlan>> {
  const { node, input, installation, saved, report } = context
  const [former, now] = [await readFormerNetwork(context), await installation.node.network(node)]
  const present = { ...now, interfaces: byName(now.interfaces), online: true, corosync: [] }
  const [formerUplink, uplink] = [connectionInterfaces(former), connectionInterfaces(present)]
  const cards = matchCards(
    { cards: cardsIn(saved, former.interfaces), uplink: formerUplink },
    { cards: cardsIn(report, present.interfaces), uplink },
  )
  const holder = findInterface(uplink[0] ?? '', present)
  const wanted = withCards(
    former.interfaces.map((iface) =>
      iface.name === formerUplink[0] ? withAddressOf(holder, present.address, iface) : iface,
    ),
    cards,
  )
  const isPossible = holder && formerUplink.length > 0 && !wanted.some(({ type }) => type.startsWith('OVS'))
  // A member that has joined may be reset by HA if its network fails, which only the Network tab guards against.
  const isRestored = Boolean(isPossible) && input.network && context.isMember === context.isJoining
  const needed = isPossible ? inAcceptedOrder(changesTo(wanted, present)) : null
  const changes = (isRestored && needed) || []
  const hasPending = isRestored && present.changes !== null
  const nodeNotes = (await installation.get('/nodes/{node}/config', { node })).description ?? ''
  // The timer of an earlier rebuild may still be running, and would take the network back in the middle of this one.
  const isUnsettled = hasPending || (isRestored && nodeNotes.includes(marker))
  const after = { interfaces: interfacesAfter({ present, changes }) }
  const isUsed = (card: string) => former.interfaces.some(({ ports, device }) => [...ports, device].includes(card))
  const gone = Object.keys(cards).filter((name) => cards[name] === null && isUsed(name))
  const pairs = Object.entries(cards).flatMap(([from, to]) => (to && to !== from ? `${from} → ${to}` : []))
  return {
    plan: {
      present,
      cards,
      changes,
      applies: changes.length > 0 || isUnsettled,
      needsTimer:
        isUnsettled ||
        changes.some(({ name, to }) => uplink.includes(name) || (to?.settings['cidr'] ?? to?.settings['cidr6'])),
      missingBridges: former.interfaces.flatMap(({ name, type }) =>
        /bridge/i.test(type) && !findInterface(name, after) ? name : [],
      ),
      nodeNotes,
    },
    checks: listChecks(
      interfaceChangeChecks(node, changes, present).filter(({ level }) => level !== 'ok'),
      hasPending && warn('network-pending', say('rebuild.network-pending')),
      pairs.length > 0 && inform('cards', say('rebuild.cards', { names: listNames(pairs) })),
    ),
    todo: [
      !isRestored && needed?.length !== 0 && say('rebuild.todo-network'),
      gone.length > 0 && say('rebuild.todo-cards', { names: listNames(gone) }),
      former.address !== null &&
        present.address !== null &&
        former.address !== present.address &&
        say('rebuild.todo-address', { former: former.address, address: present.address }),
    ],
  }
}
