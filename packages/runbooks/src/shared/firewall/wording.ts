import { findGuest, parseScope, type FirewallEntry, type FirewallModel, type Verdict } from '@steward/verdicts/firewall'
import { firewallPhrases as english } from '../../messages/en/firewall-phrases.ts'
import { firewallPhrases as chinese } from '../../messages/zh-CN/firewall-phrases.ts'
import { say, type Message, type RunMessageKey } from '../../say.ts'

/** A part of a sentence in both languages. */
export type Phrase = { en: string; 'zh-CN': string }
type Values = Readonly<Record<string, string | number | Phrase>>

export function phrase(key: keyof typeof english, values: Values = {}): Phrase {
  const fill = (template: string, locale: keyof Phrase) =>
    template.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => {
      const value = values[name] ?? ''
      return typeof value === 'object' ? value[locale] : String(value)
    })
  // The spaces around a value are only for one in Latin letters.
  const inChinese = fill(chinese[key], 'zh-CN').replaceAll(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '')
  return { en: fill(english[key], 'en'), 'zh-CN': inChinese }
}

export const sayWith = <Key extends RunMessageKey>(key: Key, values: Values): Message<Key> =>
  say(
    key,
    Object.fromEntries(
      Object.entries(values).flatMap(([name, value]) =>
        typeof value === 'object'
          ? [
              [name, value.en],
              [`${name}.zh-CN`, value['zh-CN']],
            ]
          : [[name, value]],
      ),
    ),
  )

export function describeScope(scope: string, name?: string): Phrase {
  const { level, id } = parseScope(scope)
  return phrase(`scope-${level}`, { name: name || id })
}

export const describeScopeIn = (model: FirewallModel, scope: string): Phrase =>
  describeScope(scope, findGuest(model, scope)?.name)

/** Why a connection gets its answer, such as "rule 2 of guest web drops it". */
export function describeVerdict(model: FirewallModel, { answer, by, action, direction }: Verdict): Phrase {
  const scope = describeScopeIn(model, by.scope)
  const effect = phrase(
    answer === 'unknown' ? 'may-decide' : action === 'ACCEPT' ? 'allows' : action === 'REJECT' ? 'rejects' : 'drops',
  )
  if (by.kind === 'rule') return phrase('by-rule', { scope, effect, position: by.position })
  return phrase(by.kind === 'policy' ? `by-policy-${direction}` : `by-${by.kind}`, { scope, effect })
}

export function describeRule({ type, action = '', macro, proto, dport, source, dest, ...rule }: FirewallEntry): Phrase {
  if (type === 'group') return phrase('rule-group', { name: action })
  const ports = rule.sport ? `${rule.sport} → ${dport ?? '*'}` : (dport ?? rule['icmp-type'] ?? '')
  return phrase(type === 'in' && !dest ? 'rule-in' : type === 'out' && !source ? 'rule-out' : 'rule-both', {
    action: action === 'ACCEPT' || action === 'DROP' || action === 'REJECT' ? phrase(`rule-${action}`) : action,
    service: macro ?? (proto ? `${proto.toUpperCase()} ${ports}`.trim() : phrase('all-traffic')),
    source: source ?? phrase('anywhere'),
    dest: dest ?? phrase('anywhere'),
  })
}
