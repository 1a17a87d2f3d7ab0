import { optionsOf, parseScope, type FirewallEntry } from '@steward/verdicts/firewall'
import * as z from 'zod'
import { block } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, number, toggle } from '../form/fields.ts'
import { withEdits } from '../resource/entries.ts'
import { editableFields, toEdits } from '../resource/index.ts'
import { say } from '../say.ts'
import { defineFirewallChange, scopeField } from './define-change.ts'
import { actionChoices, asList, logChoices, matching, parsedText, scopeIn } from './rule-input.ts'
import { firewallRuleResource } from './rule-resource.ts'

const policies = { policy_in: 'DROP', policy_out: 'ACCEPT' }
const logging = { log_level_in: 'nolog', log_level_out: 'nolog' }

/** The options of each level, with the values that apply when they are not set. PVE's schema is wrong about `dhcp`. */
const defaults = {
  datacenter: { ...policies, policy_forward: 'ACCEPT', ebtables: '1', log_ratelimit: '' },
  node: {
    ...logging,
    log_level_forward: 'nolog',
    nftables: '0',
    ndp: '1',
    nosmurfs: '1',
    smurf_log_level: 'nolog',
    tcpflags: '0',
    tcp_flags_log_level: 'nolog',
    protection_synflood: '0',
    nf_conntrack_allow_invalid: '0',
    nf_conntrack_max: '',
    nf_conntrack_tcp_timeout_established: '',
  },
  guest: { ...policies, ...logging, dhcp: '1', ndp: '1', radv: '0', macfilter: '1', ipfilter: '0' },
  group: {},
}

export const defaultOptionsOf = (scope: string): FirewallEntry => defaults[parseScope(scope).level]

type OptionKey = keyof typeof defaults.datacenter | keyof typeof defaults.node | keyof typeof defaults.guest
const option = (key: OptionKey) =>
  ({ label: `firewall.option-${key}`, shown: (about: FormContext) => key in defaultOptionsOf(scopeIn(about)) }) as const
const each = (keys: readonly OptionKey[], field: (key: OptionKey) => z.ZodType) =>
  Object.fromEntries(keys.map((key) => [key, field(key)]))

const fields = {
  ...each(['policy_in', 'policy_out'], (key) => choice(actionChoices, option(key))),
  policy_forward: choice(actionChoices.slice(0, 2), option('policy_forward')),
  ...each(
    [
      'macfilter',
      'ipfilter',
      'dhcp',
      'ndp',
      'radv',
      'ebtables',
      'nftables',
      'nosmurfs',
      'tcpflags',
      'protection_synflood',
      'nf_conntrack_allow_invalid',
    ],
    (key) => toggle(option(key)),
  ),
  ...each(['log_level_in', 'log_level_out', 'log_level_forward', 'smurf_log_level', 'tcp_flags_log_level'], (key) =>
    choice(logChoices, option(key)),
  ),
  log_ratelimit: parsedText(
    asList,
    matching(
      /^(?=(.*,)?(enable=)?[01](,|$))(?!.*\b(\w+=).*\4)((^|,)((enable=)?[01]|burst=\d{1,4}|rate=[1-9]\d{0,3}\/(second|minute|hour|day)))+$/,
      'firewall.rate-rule',
    ),
    { ...option('log_ratelimit'), help: 'firewall.rate-rule' },
  ).optional(),
  nf_conntrack_max: number({ min: 32_768, max: 100_000_000, ...option('nf_conntrack_max') }).optional(),
  nf_conntrack_tcp_timeout_established: number({
    min: 7875,
    max: 2_000_000,
    unit: 's',
    ...option('nf_conntrack_tcp_timeout_established'),
  }).optional(),
}

/** Whether a stored value fits its option's field. Options without a field are left to PVE. */
export function isValidOption(key: string, value: string): boolean {
  const field: z.ZodType | undefined = Object.entries(fields).find(([name]) => name === key)?.[1]
  const readings = [value, Number(value), /^[01]$/.test(value) ? value === '1' : null]
  return !field || readings.some((reading) => field.safeParse(reading).success)
}

export const firewallOptions = defineFirewallChange({
  id: 'firewall-options',
  input: z.object({
    scope: scopeField('node', 'guest'),
    ...editableFields(
      { ...firewallRuleResource, defaults: { ...defaults.datacenter, ...defaults.node, ...defaults.guest } },
      fields,
    ),
  }),
  form: { title: 'firewall.edit-options' },
  title: 'firewall.title-options',
  change({ scope, ...values }, config) {
    const key = Object.keys(values).find((name) => !(name in defaultOptionsOf(scope)))
    if (key !== undefined) return { checks: [block('option', say('firewall.no-such-option', { key }))] }
    return { config: { ...config, options: [withEdits(optionsOf(config), toEdits(values))] } }
  },
})
