import type { ResourceAction, TranslatableMessage } from '@steward/contracts'
import {
  entriesOf,
  expandMacro,
  faultOf,
  formatRule,
  isRuleOn,
  isSwitchOn,
  parseReference,
  parseScope,
  resolveReference,
  ruleId,
  type FirewallEntry,
  type Namespaces,
} from '@steward/verdicts/firewall'
import type { ListContext } from '../resource/define-resource.ts'
import { defineResource, editAction, rowAction, say } from '../resource/index.ts'
import { faultState, firewallList, firewallPage, readListed, readNamespaces } from './list-base.ts'

export function ruleSectionOf(scope: string): string {
  const { level, id } = parseScope(scope)
  return level === 'group' ? `groups/${id}` : 'rules'
}

async function readRules(
  pve: Parameters<typeof readListed>[0],
  scope = 'datacenter',
): Promise<(FirewallEntry & { id: string })[]> {
  const section = ruleSectionOf(scope)
  return entriesOf(await readListed(pve, scope, [section]), section).map((rule, at) => ({
    ...rule,
    ...(rule.type === 'group' && { group: rule.action ?? '' }),
    id: ruleId(rule, at),
  }))
}

const plain = (...parts: (string | undefined)[]) => say('firewall.value', { value: parts.filter(Boolean).join(' · ') })

function describeService(rule: FirewallEntry): TranslatableMessage {
  const portsOf = ({ proto = '', dport = rule['icmp-type'] ?? '' }) =>
    `${proto.toUpperCase()} ${dport.replaceAll(':', '–').replaceAll(',', ', ')}`.trim()
  if (rule.type === 'group') return plain(rule.action)
  if (rule.macro)
    return plain(
      rule.macro,
      expandMacro(rule.macro)
        ?.filter(({ proto }) => proto === 'tcp' || proto === 'udp')
        .map(portsOf)
        .join(', '),
    )
  return rule.proto ? plain(portsOf(rule)) : say('firewall.everything')
}

/** An address with the node or guest that has it, or a name with its addresses. */
export function describeAddress(text: string, names: Namespaces, { guests, nodes }: ListContext): string {
  const ownerOf = (address: string) =>
    (
      nodes.find((node) => node.address === address) ??
      guests.find(({ addresses }) => addresses.some((own) => own.text === address))
    )?.name
  const reference = parseReference(text)
  if (!reference) return [ownerOf(text), text.replaceAll(',', ', ')].filter(Boolean).join(' · ')
  const resolved = resolveReference(reference, names)
  if (typeof resolved === 'string') return text
  const entries =
    reference.section === 'ipset'
      ? entriesOf(names[resolved.owner] ?? null, `ipset/${reference.name}`)
      : [resolved.entry]
  const members = entries.slice(0, 8).map(({ cidr = '', nomatch }) => `${nomatch ? '!' : ''}${ownerOf(cidr) ?? cidr}`)
  return [reference.name, members.join(', ')].filter(Boolean).join(' · ')
}

function actionsOf(scope: string, id: string, rules: Awaited<ReturnType<typeof readRules>>): ResourceAction[] {
  const at = rules.findIndex((rule) => rule.id === id)
  const rule: FirewallEntry = rules[at] ?? {}
  // The order only matters among rules of one direction, and groups have both.
  const isNeighbor = ({ type }: FirewallEntry) => type === rule.type || type === 'group' || rule.type === 'group'
  const previous = rules.slice(0, at).findLast(isNeighbor)
  const next = rules.findIndex((other, position) => position > at && isNeighbor(other))
  const move = (title: 'firewall.move-up' | 'firewall.move-down', above?: { id: string }) =>
    rowAction(title, 'firewall-rule-move', { scope, id, ...(above && { above: above.id }) })
  const edit = editAction('firewall-rule-edit', { scope, id })
  const toggle = rowAction(isRuleOn(rule) ? 'firewall.disable' : 'firewall.enable', 'firewall-rule-edit', {
    scope,
    id,
    enable: !isRuleOn(rule),
  })
  return [
    ...(rule.error === undefined ? (isRuleOn(rule) ? [edit, toggle] : [toggle, edit]) : [edit]),
    ...(previous ? [move('firewall.move-up', previous)] : []),
    ...(next < 0 ? [] : [move('firewall.move-down', rules[next + 1])]),
    ...(rules.length > 2 ? [editAction('firewall-rule-move', { scope, id }, 'firewall.move')] : []),
    rowAction('resource.verb-remove', 'firewall-rule-remove', { scope, id }),
  ]
}

export const firewallRuleResource = defineResource({
  ...firewallList('Rules', /rules|options|\{pos\}|^POST .*\{group\}/),
  kind: 'firewall-rule',
  noun: 'firewall-rule',
  path: '/cluster/firewall/rules',
  entryPath: '/cluster/firewall/rules/{pos}',
  idKey: 'id',
  defaults: { log: 'nolog' },
  readRows: (pve, { scope }) => readRules(pve, scope),
  list: {
    ...firewallPage,
    purpose: 'firewall.rules-purpose',
    async headline(_, context) {
      if ((context.scope ?? 'datacenter') !== 'datacenter') return {}
      const isOn = isSwitchOn('datacenter', await readListed(context, 'datacenter', ['options']))
      return { headline: say(isOn ? 'firewall.is-on' : 'firewall.is-off') }
    },
    /** The meaning is the service, the other end, and further conditions. */
    async describe({ id, settings }, context) {
      const { scope = 'datacenter' } = context
      const rule: FirewallEntry = settings
      const names = await readNamespaces(context)
      const [peer, own] = rule.type === 'out' ? [rule.dest, rule.source] : [rule.source, rule.dest]
      const fault = faultOf(rule, names)
      return {
        name: `${id.split('-')[0]}: ${formatRule(rule)}`,
        meaning: [
          describeService(rule),
          peer
            ? plain(describeAddress(peer, names, context))
            : say(rule.type === 'group' ? 'firewall.as-in-group' : 'firewall.anywhere'),
          ...(own
            ? [
                say(rule.type === 'out' ? 'firewall.only-from' : 'firewall.only-to', {
                  value: describeAddress(own, names, context),
                }),
              ]
            : []),
          ...(rule.sport ? [say('firewall.only-port', { value: rule.sport })] : []),
          ...(rule.iface ? [say('firewall.only-on', { value: rule.iface })] : []),
        ],
        state: fault && faultState(fault),
        actions: actionsOf(scope, id, await readRules(context, scope)),
      }
    },
  },
})
