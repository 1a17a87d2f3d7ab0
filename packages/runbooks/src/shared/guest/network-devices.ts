import type { GuestKind, RunCheck, TranslatableMessage } from '@steward/contracts'
import { isNetworkKey, isPveTrue, parseProperty, type NodeInterface } from '@steward/pve-format'
import { block, warn } from '../../define-runbook.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

type Lines = Readonly<Record<string, string | null>>
/** Why PVE could not start a guest, or attach one of its devices. `isSure`: false if it might still succeed. */
export type DeviceProblem = {
  part: string
  isSure: boolean
  says: TranslatableMessage
  unchecked?: true
  /** Set if PVE would start the guest, but harm its node by that. */
  overrideKey?: string
}

export const uncheckedDevice = (part: string, item: string, node: string): DeviceProblem => ({
  part,
  isSure: false,
  unchecked: true,
  says: say('power.item-unchecked', { item, node }),
})

type Place = { kind: GuestKind; node: string }

/**
 * Converts device problems to checks. `isNow`: PVE attaches the device during the change. Otherwise PVE accepts the
 * change, and a later start fails.
 */
export const deviceProblemChecks = (all: readonly DeviceProblem[], isNow = true): RunCheck[] =>
  all.map(({ part, isSure, says, unchecked, overrideKey }) =>
    isNow && isSure
      ? { ...block(part, says, 'guest-device'), ...(overrideKey && { overrideKey }) }
      : { ...warn(part, says), ...(unchecked && { unchecked }) },
  )

/** Length limit of the kernel for interface names. */
const longestName = 15

/**
 * The reason for which PVE would fail to connect a card (pve-common: src/PVE/Network.pm, tap_plug and
 * activate_bridge_vlan).
 */
function whyNot(
  card: string,
  line: string,
  { node, all }: { node: string; all: readonly NodeInterface[] },
): TranslatableMessage | null {
  const { bridge, tag, trunks } = parseProperty(line).options
  if (bridge === undefined) return null
  const params = { card, bridge, node, tag: tag ?? '' }
  const found = all.find(({ name }) => name === bridge)
  // Another name may be a VNet that the user cannot see.
  if (!found) return /^vmbr\d+$/.test(bridge) ? say('card.no-bridge', params) : null
  if (found.type === 'vnet' && found.missing) return say('card.no-vnet', params)
  if (isPveTrue(found.settings['bridge_vlan_aware'])) return null
  // pve-network: src/PVE/Network/SDN/Zones/Plugin.pm, tap_plug
  if (found.type === 'vnet') return (tag ?? trunks) === undefined ? null : say('card.vnet-tag', params)
  if (found.type !== 'bridge') return null
  if (trunks !== undefined) return say('card.not-aware', params)
  if (tag === undefined) return null
  // PVE creates a VLAN interface on each port.
  const ports = found.ports.filter((port) => all.find(({ name }) => name === port)?.missing !== true)
  if (ports.length === 0) return say('card.no-port', params)
  const port = ports.find((name) => `${name}.${tag}`.length > longestName)
  return port === undefined ? null : say('card.long-name', { ...params, port })
}

export const networkCardProblems = (
  lines: Lines,
  { kind, node }: Place,
  all: readonly NodeInterface[],
): DeviceProblem[] =>
  Object.entries(lines).flatMap(([part, line]) => {
    // A container's card is only connected when it is enabled (pve-container: src/PVE/LXC.pm, net_tap_plug).
    const isOff = kind === 'lxc' && isPveTrue(parseProperty(line ?? '').options['link_down'])
    const says = !isNetworkKey(part) || line === null || isOff ? null : whyNot(part, line, { node, all })
    // The bridge may be defined in a custom file, which PVE does not read.
    return says === null ? [] : [{ part, says, isSure: says.key !== 'card.no-bridge' }]
  })

/** Cards that cannot be connected on a node, or whose bridges could not be read. */
export async function readNetworkCardProblems(
  lines: Lines,
  { kind, node }: Pick<GuestNow, 'kind' | 'node'>,
  pve: PveReader,
): Promise<DeviceProblem[]> {
  const bridges = Object.keys(lines).some(isNetworkKey) ? await pve.node.bridges(node) : null
  if (bridges === null)
    return Object.entries(lines).flatMap(([part, line]) => {
      const bridge = isNetworkKey(part) ? parseProperty(line ?? '').options['bridge'] : undefined
      return bridge === undefined ? [] : [uncheckedDevice(part, bridge, node)]
    })
  const found = networkCardProblems(lines, { kind, node }, bridges.all)
  return bridges.isFresh ? found : found.map((problem) => ({ ...problem, isSure: false }))
}
