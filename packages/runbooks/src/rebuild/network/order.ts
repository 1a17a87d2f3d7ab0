import { interfaceWithDependencies } from '@steward/pve-format'
import { withEdits } from '../../resource/entries.ts'
import type { InterfaceEdit } from '../../revert/network.ts'

/** PVE refuses an interface whose ports or parent do not exist yet, or have a lower MTU. Removals come first. */
function fromBottomUp(changes: readonly InterfaceEdit[]): InterfaceEdit[] {
  const wanted = changes.flatMap(({ to }) => to ?? [])
  const depthOf = ({ name, to }: InterfaceEdit) => (to ? interfaceWithDependencies(name, wanted).length : 0)
  return changes.toSorted((a, b) => depthOf(a) - depthOf(b))
}

/** A card or a gateway belongs to one interface at a time, so a bridge first gives up what an earlier change takes. */
export function inAcceptedOrder(changes: readonly InterfaceEdit[]): InterfaceEdit[] {
  const releases: InterfaceEdit[] = []
  const rest = fromBottomUp(changes).map((change, index, sorted) => {
    const { name, from } = change
    if (from?.type !== 'bridge') return change
    const earlier = sorted.slice(0, index).flatMap(({ to }) => to ?? [])
    const losesPorts = earlier.some(
      (other) =>
        other.ports.some((port) => from.ports.includes(port)) ||
        (from.ports.includes(other.name) && (other.settings['cidr'] ?? other.settings['cidr6'])),
    )
    const gateways = ['gateway', 'gateway6'].filter(
      (key) => from.settings[key] && earlier.some(({ settings }) => settings[key]),
    )
    const keys = [...(losesPorts ? ['bridge_ports'] : []), ...gateways]
    if (keys.length === 0) return change
    const settings = withEdits(from.settings, Object.fromEntries(keys.map((key) => [key, null])))
    const to = { ...from, ports: losesPorts ? [] : from.ports, settings }
    releases.push({ name, from, to })
    return { ...change, from: to }
  })
  return [...releases, ...rest]
}
