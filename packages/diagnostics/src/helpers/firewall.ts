import type { GuestWithoutMetrics } from '@steward/contracts'
import {
  cardsOf,
  endpointAt,
  evaluateConnection,
  type Connection,
  type FirewallCard,
  type FirewallModel,
} from '@steward/verdicts/firewall'
import type { MessageParams, RuleMatch } from '../engine/define-rule.ts'
import {
  isMissingInput,
  type FirewallReading,
  type InputReading,
  type KeyedReadings,
  type MissingInput,
  type RuleInput,
  type RuleInputs,
} from '../engine/rule-input.ts'
import { guestParams, guestSubject } from './guests.ts'

export const firewallInputs = ['nodeFirewalls', 'guestFirewalls', 'guestConfigs'] as const
type Optional = Pick<RuleInputs, (typeof firewallInputs)[number]>

const readOf = <Value>(input: KeyedReadings<Value> | MissingInput): KeyedReadings<Value>['read'] =>
  isMissingInput(input) ? new Map() : input.read

export function cardsOfGuest({ guestConfigs }: Pick<Optional, 'guestConfigs'>, vmid: string): FirewallCard[] | null {
  const config = readOf(guestConfigs).get(vmid)
  return config ? cardsOf(config.value.values) : null
}

type ListedFirewall = {
  scope: string
  reading: InputReading<FirewallReading>
  subject: RuleMatch['subject']
  params: MessageParams
}

/** The firewalls of the datacenter, the nodes and the guests that have one. */
export function listFirewalls({
  firewall,
  guests,
  nodeFirewalls,
  guestFirewalls,
}: Pick<RuleInput, 'firewall' | 'guests'> & Pick<Optional, 'nodeFirewalls' | 'guestFirewalls'>): ListedFirewall[] {
  const ofGuests = readOf(guestFirewalls)
  const listed: ListedFirewall[] = [
    {
      scope: 'datacenter',
      reading: firewall,
      subject: { kind: 'cluster', id: 'firewall' },
      params: { context: 'datacenter' },
    },
  ]
  for (const [node, reading] of readOf(nodeFirewalls))
    listed.push({ scope: `node/${node}`, reading, subject: { kind: 'node', id: node }, params: { name: node } })
  for (const guest of guests.value) {
    const reading = ofGuests.get(guest.id)
    if (reading && !reading.value.isPartial)
      listed.push({ scope: `guest/${guest.id}`, reading, subject: guestSubject(guest), params: guestParams(guest) })
  }
  return listed
}

/** What in PVE's firewall keeps Steward from a guest's web page; null unless that is certain. */
export function findPageBlock(
  guest: GuestWithoutMetrics,
  inputs: Optional & Pick<RuleInputs, 'firewall'>,
): MessageParams | null {
  const { config = null, page } = readOf(inputs.guestFirewalls).get(guest.id)?.value ?? {}
  if (!page || page.url !== guest.webPage || isMissingInput(inputs.firewall)) return null
  const scope = `guest/${guest.id}`
  const model: FirewallModel = {
    nodes: [],
    guests: [
      {
        ...guest,
        name: guest.id,
        addresses: guest.addresses.map(({ text }) => text),
        cards: cardsOfGuest(inputs, guest.id),
      },
    ],
    configs: {
      datacenter: inputs.firewall.value.config,
      [`node/${guest.node}`]: readOf(inputs.nodeFirewalls).get(guest.node)?.value.config ?? null,
      [scope]: config,
    },
  }
  const connection: Connection = {
    from: endpointAt(model, page.source),
    to: endpointAt(model, page.address),
    protocol: 'tcp',
    port: page.port,
  }
  const verdict = evaluateConnection(model, connection)
  if (verdict.answer !== 'no') return null
  const { by } = verdict
  return {
    port: page.port,
    ...(by.kind === 'rule' ? { context: 'rule', position: (by.via ?? by).position } : { context: 'firewall' }),
  }
}
