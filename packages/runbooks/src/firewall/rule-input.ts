import type { TranslatableMessage } from '@steward/contracts'
import { canonicalNetwork, parseAddressRange, rangeContains, toAscii } from '@steward/pve-format'
import {
  expandMacro,
  familyOf,
  findMacro,
  parseReference,
  parseScope,
  protocolName,
  servicePorts,
  withoutPrefix,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import * as z from 'zod'
import type { FieldOptions, FormContext } from '../form/field-types.ts'
import { choice, entry, fieldRegistry, toggle } from '../form/fields.ts'
import { comment } from '../resource/index.ts'
import { say, type RunMessageKey } from '../say.ts'
import { icmpTypePatterns } from './icmp-types.ts'

type Parsed = FieldOptions & { label: RunMessageKey; lines?: number; max?: number }

/** A text that is brought into PVE's spelling, and then checked. */
export function parsedText(
  normalize: (text: string) => string,
  problemOf: (text: string) => TranslatableMessage | null,
  { max = 512, ...options }: Parsed,
): z.ZodString {
  const schema = z
    .string()
    .max(max)
    .overwrite(normalize)
    .superRefine((value, context) => {
      const says = problemOf(value)
      if (says) context.addIssue({ code: 'custom', params: { says } })
    })
  fieldRegistry.add(schema, { kind: 'text', rule: problemOf('') ?? say('rule.text', { max }), ...options })
  return schema
}

export const asList = (text: string): string =>
  toAscii(text)
    .replaceAll(/\s*-\s*/g, '-')
    .split(/[\s,;、]+/)
    .filter(Boolean)
    .join()
export const inLowerCase = (text: string): string => toAscii(text).trim().toLowerCase()

/** Both readings of a text such as 10.1.2.3/8; null if it has only one. */
export function withHostBits(text: string): { address: string; network: string } | null {
  const [address, network] = [withoutPrefix(text), canonicalNetwork(text)]
  return network && !rangeContains(address, withoutPrefix(network)) ? { address, network } : null
}

function addressProblem(text: string): TranslatableMessage | null {
  if (parseReference(text)) return text.length > 64 ? say('firewall.address-rule') : null
  const items = text.split(',')
  const isValid = items.every((item) => parseAddressRange(item) && familyOf(item) === familyOf(text))
  if (!isValid || (items.length > 1 && text.includes('-'))) return say('firewall.address-rule')
  // PVE refuses these, and either reading could be the intended one.
  const unclear = items.map(withHostBits).find(Boolean)
  return unclear ? say('firewall.host-bits', unclear) : null
}

/** iptables takes 15 numbers in one rule. PVE saves port 0 as "any port". */
function portProblem(text: string): TranslatableMessage | null {
  const items = text
    .split(',')
    .map((item) =>
      servicePorts.has(item) ? [1] : /^[1-9]\d*(:[1-9]\d*)?$/.test(item) ? item.split(':').map(Number) : [],
    )
  const isValid = items.every(([first = 0, last = first]) => first > 0 && first <= last && last <= 65_535)
  return isValid && items.flat().length <= 15 ? null : say('firewall.port-rule')
}

const withPorts = /^(tcp|udp|udplite|dccp|sctp)$/

/** The fields that do not fit the others, or the scope. */
export function ruleConflicts(rule: FirewallEntry, scope: string): Record<string, TranslatableMessage | false> {
  const { type, action, macro, iface, dport, sport, 'icmp-type': icmpType } = rule
  const { level } = parseScope(scope)
  const proto = protocolName(inLowerCase(rule.proto ?? ''))
  const isIcmp = proto === 'icmp' || proto === 'icmpv6'
  const fixed = expandMacro(findMacro(macro ?? '') ?? '') ?? []
  const contradictsMacro = fixed.some((service) =>
    Object.entries(service).some(([key, value]) => rule[key] && rule[key] !== value),
  )
  // Older versions of PVE kept the ICMP type in `dport`.
  const needsPorts = Boolean(sport) || (Boolean(dport) && !(isIcmp && icmpTypePatterns[proto].test(dport ?? '')))
  return {
    type:
      ((type === 'forward' && level === 'guest') || (type === 'group' && level === 'group')) &&
      say('firewall.type-rule'),
    action: type === 'forward' && action === 'REJECT' && say('firewall.forward-rule'),
    macro: contradictsMacro && say('firewall.macro-conflict'),
    proto: needsPorts && !withPorts.test(proto) && say('firewall.needs-protocol'),
    'icmp-type':
      Boolean(icmpType) &&
      !(isIcmp && !dport && icmpTypePatterns[proto].test(icmpType ?? '')) &&
      say('firewall.icmp-rule'),
    iface:
      Boolean(iface) &&
      (level === 'group' || type === 'forward' || (level === 'guest' && !/^net\d+$/.test(iface ?? ''))) &&
      say('firewall.iface-rule'),
  }
}

export const scopeIn = ({ typed }: FormContext): string => String(typed['scope'] ?? 'datacenter')
const isPlain = ({ typed }: FormContext) => typed['type'] !== 'group'

const common = (key: 'macro' | 'proto' | 'dport' | 'sport' | 'source' | 'dest' | 'icmp-type' | 'iface' | 'action') =>
  ({
    label: `firewall.${key}`,
    help: `firewall.${key}-help`,
    ...(key !== 'iface' && { shown: isPlain }),
    refused(_: string, about: FormContext) {
      const typed = Object.entries(about.typed).map(([name, value]) => [name, String(value).trim()])
      return ruleConflicts(Object.fromEntries(typed), scopeIn(about))[key] || null
    },
  }) as const

export const matching = (pattern: RegExp, rule: RunMessageKey) => (text: string) =>
  pattern.test(text) ? null : say(rule)
const asPorts = (text: string) =>
  asList(text)
    .toLowerCase()
    .replaceAll(/(?<=\d)-(?=\d)/g, ':')

export const actionChoices = (['ACCEPT', 'DROP', 'REJECT'] as const).map((value) => ({
  value,
  label: `firewall.action-${value}` as const,
}))
export const logChoices = (
  ['nolog', 'emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'] as const
).map((value) => ({ value, label: `firewall.log-${value}` as const }))

// PVE drops the comment "0", which is false in Perl.
export const commentField = () =>
  comment({ pattern: /^(?!0$)\S(\P{Cc}*\S)?$/u, rule: say('pool.comment-rule') }).optional()

export const ruleFields = {
  type: choice(
    (['in', 'out', 'group', 'forward'] as const).map((value) => ({ value, label: `firewall.type-${value}` as const })),
    {
      label: 'firewall.type',
      // A rule that includes a group has other fields, so an edit cannot turn one kind into the other.
      offers: (type, about) =>
        !ruleConflicts({ type }, scopeIn(about))['type'] &&
        (!about.config || (type === 'group') === (about.config['type'] === 'group')),
    },
  ).default('in'),
  group: entry({
    of: ['firewall-group'],
    pattern: /^[\w-]{2,18}$/,
    label: 'firewall.group',
    shown: ({ typed }) => !['in', 'out', 'forward'].includes(String(typed['type'])),
  }).optional(),
  action: choice(actionChoices, common('action')).default('ACCEPT'),
  dport: parsedText(asPorts, portProblem, common('dport')).optional(),
  proto: parsedText(
    inLowerCase,
    matching(
      /^(tcp|udp|udplite|dccp|sctp|icmp|icmpv6|ipv6-icmp|igmp|gre|esp|ah|ospf|vrrp|l2tp|ipencap|ipv6|pim|1|2|4|6|17|41|47|50|51|58|89|112)$/,
      'firewall.proto-rule',
    ),
    {
      ...common('proto'),
      suggest: ({ typed, config }) => (config?.['proto'] ? null : typed['dport'] ? 'tcp' : ''),
    },
  ).optional(),
  macro: parsedText(
    (name) => findMacro(inLowerCase(name)) ?? name,
    (name) => (findMacro(name) ? null : say('firewall.macro-rule')),
    common('macro'),
  ).optional(),
  source: parsedText(asList, addressProblem, common('source')).optional(),
  dest: parsedText(asList, addressProblem, common('dest')).optional(),
  comment: commentField(),
  sport: parsedText(asPorts, portProblem, { ...common('sport'), advanced: true }).optional(),
  'icmp-type': parsedText(inLowerCase, matching(/^[a-z-]+$/, 'firewall.icmp-rule'), {
    ...common('icmp-type'),
    advanced: true,
  }).optional(),
  iface: parsedText(asList, matching(/^(?=.{2,15}$)[a-z]\w+([:.]\d+)?$/i, 'firewall.iface-rule'), {
    ...common('iface'),
    advanced: true,
  }).optional(),
  log: choice(logChoices, { label: 'firewall.log', shown: isPlain, advanced: true }).default('nolog'),
  enable: toggle({ label: 'firewall.enabled', advanced: true }).default(true),
}
