import { entriesOf } from './config.ts'
import type { Verdict } from './evaluate.ts'
import { familyOfConnection, type Connection, type FirewallModel } from './model.ts'
import { ruleId } from './text.ts'

/** `above` is the ID of a rule; without it, the new rule comes last. */
export type ProposedRule = { scope: string; type: 'in' | 'out'; action: 'ACCEPT'; proto: string } & Partial<
  Record<'source' | 'dest' | 'dport' | 'icmp-type' | 'above', string>
>

/** The narrowest rule that lets a blocked connection through; null if no rule can, or the other end has no address. */
export function proposeRule(
  model: FirewallModel,
  connection: Connection,
  { answer, by, direction }: Verdict,
): ProposedRule | null {
  const { from, to, protocol, port } = connection
  const [{ scope }, { address }] = direction === 'in' ? [to, from] : [from, to]
  if (answer !== 'no' || (by.kind !== 'rule' && by.kind !== 'policy') || scope === null || address === null) return null
  // A node's own rules come before those of the datacenter, so the other nodes stay as they are.
  const place = by.kind === 'rule' ? (by.via ?? by) : null
  const deciding = place?.scope === scope && entriesOf(model.configs[scope] ?? null, 'rules')[place.position]
  return {
    scope,
    type: direction,
    action: 'ACCEPT',
    [direction === 'in' ? 'source' : 'dest']: address,
    ...(protocol === 'icmp'
      ? { proto: familyOfConnection(connection) === 4 ? 'icmp' : 'icmpv6', 'icmp-type': 'echo-request' }
      : { proto: protocol, dport: String(port) }),
    ...(place && deciding && { above: ruleId(deciding, place.position) }),
  }
}
