import { reportOutput, type NodeInterface, type NodeReport } from '@steward/pve-format'

/** The MAC address of each name in the output of `ip address`. The cards of a bond all show that of the first. */
export function parseMacAddresses(text: string): Map<string, string> {
  return new Map(
    text.split(/^\d+: /m).flatMap((block) => {
      const mac = (/\bperm(?:_hw)?addr (\S+)/.exec(block) ?? /\blink\/ether (\S+)/.exec(block))?.[1]
      const names = [/^[^:@\s]+/.exec(block)?.[0] ?? '', ...(block.match(/(?<=\baltname )\S+/g) ?? [])]
      return mac === undefined ? [] : names.map((name) => [name, mac.toLowerCase()] as const)
    }),
  )
}

export type Card = { name: string; mac: string | null }

export function cardsIn(report: Pick<NodeReport, 'outputs'>, interfaces: readonly NodeInterface[]): Card[] {
  const macs = parseMacAddresses(reportOutput(report, 'ip -details -statistics address') ?? '')
  return interfaces.flatMap(({ name, type }) =>
    type === 'eth' || type === 'unknown' ? { name, mac: macs.get(name) ?? null } : [],
  )
}

/** `uplink`: the interfaces through which the node is reached. */
type Side = { cards: readonly Card[]; uplink: readonly string[] }
/** The present name of each former card; null if it is gone. */
export type CardNames = Readonly<Record<string, string | null>>

export function matchCards(former: Side, present: Side): CardNames {
  const names = Object.fromEntries(
    former.cards.map(({ name, mac }) => [name, present.cards.find((card) => mac && card.mac === mac)?.name ?? null]),
  )
  const uplinkOf = ({ cards, uplink }: Side) => cards.flatMap(({ name }) => (uplink.includes(name) ? name : []))
  const [from] = uplinkOf(former)
  const to = uplinkOf(present).find((name) => !Object.values(names).includes(name))
  // On new hardware, only the card that was chosen in the installer is known to have the right cable.
  return from && to && uplinkOf(former).every((name) => names[name] === null) ? { ...names, [from]: to } : names
}

/** Also renames a VLAN such as `enp1s0.20`. null if its card is gone. */
export function renamed(name: string, cards: CardNames): string | null {
  const [card = ''] = name.split(/[.:]/)
  const present = Object.hasOwn(cards, card) ? cards[card] : card
  return present ? present + name.slice(card.length) : null
}
