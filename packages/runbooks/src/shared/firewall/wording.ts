import { toParams, type LocalizedText, type TextValue } from '@steward/messages'
import { findGuest, parseScope, type FirewallEntry, type FirewallModel, type Verdict } from '@steward/verdicts/firewall'
import { firewallPhrase as phrase } from '../../messages/firewall-phrases.ts'
import { say, type Message, type RunMessageKey } from '../../say.ts'

type Values = Readonly<Record<string, TextValue>>

export const sayWith = <Key extends RunMessageKey>(key: Key, values: Values): Message<Key> =>
  say(
    key,
    Object.fromEntries(
      Object.entries(values).flatMap(([name, value]) =>
        typeof value === 'object' ? Object.entries(toParams(name, value)) : [[name, value]],
      ),
    ),
  )

export function describeScope(scope: string, name?: string): LocalizedText {
  const { level, id } = parseScope(scope)
  return phrase(`scope-${level}`, { name: name || id })
}

export const describeScopeIn = (model: FirewallModel, scope: string): LocalizedText =>
  describeScope(scope, findGuest(model, scope)?.name)

/** Why a connection gets its answer, such as "rule 2 of guest web drops it". */
export function describeVerdict(model: FirewallModel, { answer, by, action, direction }: Verdict): LocalizedText {
  const scope = describeScopeIn(model, by.scope)
  const effect = phrase(
    answer === 'unknown' ? 'may-decide' : action === 'ACCEPT' ? 'allows' : action === 'REJECT' ? 'rejects' : 'drops',
  )
  if (by.kind === 'rule') return phrase('by-rule', { scope, effect, position: by.position })
  return phrase(by.kind === 'policy' ? `by-policy-${direction}` : `by-${by.kind}`, { scope, effect })
}

export function describeRule({
  type,
  action = '',
  macro,
  proto,
  dport,
  source,
  dest,
  ...rule
}: FirewallEntry): LocalizedText {
  if (type === 'group') return phrase('rule-group', { name: action })
  const ports = rule.sport ? `${rule.sport} → ${dport ?? '*'}` : (dport ?? rule['icmp-type'] ?? '')
  return phrase(type === 'in' && !dest ? 'rule-in' : type === 'out' && !source ? 'rule-out' : 'rule-both', {
    action: action === 'ACCEPT' || action === 'DROP' || action === 'REJECT' ? phrase(`rule-${action}`) : action,
    service: macro ?? (proto ? `${proto.toUpperCase()} ${ports}`.trim() : phrase('all-traffic')),
    source: source ?? phrase('anywhere'),
    dest: dest ?? phrase('anywhere'),
  })
}
