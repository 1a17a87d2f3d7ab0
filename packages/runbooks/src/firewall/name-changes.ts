import type { TranslatableMessage } from '@steward/contracts'
import { canonicalNetwork, toAscii } from '@steward/pve-format'
import {
  checksumOf,
  entriesOf,
  formatAddress,
  parseAddressLine,
  parseReference,
  type FirewallConfig,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import * as z from 'zod'
import { block, warn, type Runbook } from '../define-runbook.ts'
import { text } from '../form/fields.ts'
import { type Resource, nounOf } from '../resource/define-resource.ts'
import { withEdits } from '../resource/entries.ts'
import { editableFields } from '../resource/index.ts'
import { say } from '../say.ts'
import { defineFirewallChange, scopeField, type Proposal } from './define-change.ts'
import {
  describeSpecialName,
  firewallAliasResource,
  firewallGroupResource,
  firewallIpSetResource,
} from './name-resources.ts'
import { asList, commentField, inLowerCase, parsedText, withHostBits } from './rule-input.ts'
import { applyWrite } from './writes.ts'

/** One entry per line, or several without comments, separated by commas or spaces. */
const linesOf = (typed: string): string[] =>
  typed.split(/\r\n?|\n/).flatMap((line) => {
    const [addresses = '', ...comment] = line.split('#')
    return asList(toAscii(addresses).replaceAll(/!\s+/g, '!'))
      .split(',')
      .filter(Boolean)
      .map((address) => [address, ...comment].join('#'))
  })

function parseSetEntry(line: string): FirewallEntry | null {
  const { cidr = '', ...rest } = parseAddressLine(line) ?? {}
  const network = parseReference(cidr) ? cidr : canonicalNetwork(cidr)
  return network === null || network.endsWith('/0') || network.startsWith('sdn/') ? null : { ...rest, cidr: network }
}

function addressesProblem(typed: string): TranslatableMessage | null {
  const line = linesOf(typed).find((candidate) => !parseSetEntry(candidate))
  return line === undefined ? null : say('firewall.set-line-rule', { line })
}

type Values = { scope: string; name: string } & Partial<
  Record<'cidr' | 'comment' | 'addresses' | 'digest', string | null | undefined>
>

function changeNamed(
  section: string,
  verb: 'create' | 'edit' | 'remove',
  { scope, name, cidr, comment, addresses, digest }: Values,
  before: FirewallConfig,
): Proposal {
  const from = entriesOf(before, section).find((entry) => entry.name?.toLowerCase() === name.toLowerCase()) ?? null
  if (verb === 'create' && from) return { checks: [block('name', say('firewall.name-taken', { name }))] }
  if (verb !== 'create' && !from) return { checks: [block('name', say('firewall.no-such-name', { name }))] }
  const to = verb === 'remove' ? null : withEdits(from ?? { name }, { cidr: cidr && canonicalNetwork(cidr), comment })
  const config = applyWrite(before, { section, from, to })
  const checks = describeSpecialName(section, name, scope).map((says) => warn('special', says))
  const typed = [cidr, ...linesOf(addresses ?? '').map((line) => parseAddressLine(line)?.cidr)]
  const widened = typed.map((address) => withHostBits(address ?? '')).find(Boolean)
  if (widened) checks.push(warn('network', say('firewall.whole-network', widened)))
  if (addresses === undefined) return { config, checks }
  const former = entriesOf(before, `ipset/${name}`)
  // The form replaces all addresses, which would remove one that was added after it was opened.
  if (digest && digest !== checksumOf(former.map(formatAddress).join('\n')))
    return { checks: [block('digest', say('firewall.changed'))] }
  const spellings = new Map(former.map(({ cidr: stored = '' }) => [canonicalNetwork(stored), stored]))
  const entries = linesOf(addresses ?? '')
    .map(parseSetEntry)
    .filter((entry) => entry !== null)
    .map((entry) => ({ ...entry, cidr: spellings.get(entry.cidr ?? '') ?? entry.cidr ?? '' }))
  return { config: { ...config, [`ipset/${name}`]: entries }, checks }
}

function defineNamed(
  kind: 'alias' | 'ipset' | 'group',
  resource: Resource,
  fields: Readonly<Record<string, z.ZodType>>,
): Record<'create' | 'edit' | 'remove', Runbook> {
  const section = { alias: 'aliases', ipset: 'ipset', group: 'groups' }[kind]
  const max = kind === 'group' ? 18 : 64
  const scope = kind === 'group' ? scopeField() : scopeField('guest')
  // PVE saves a set or group under any spelling, but reads its name in lower case.
  const name = (given: boolean) =>
    parsedText(
      kind === 'alias' ? asList : inLowerCase,
      (value) => (/^[a-z][\w-]+$/i.test(value) ? null : say('firewall.name-rule', { max })),
      { label: 'firewall.name', max, given },
    )
  const digest: typeof fields =
    kind === 'ipset'
      ? {
          digest: text({ label: 'firewall.digest', help: 'firewall.digest-help', max: 8, given: true }).optional(),
        }
      : {}
  const inputs = {
    create: z.object({ scope, name: name(false), ...fields }),
    edit: z.object({ scope, name: name(true), ...editableFields(resource, fields), ...digest }),
    remove: z.object({ scope, name: name(true) }).describe(`Remove one ${nounOf(resource).en} of the firewall`),
  }
  const define = (verb: keyof typeof inputs) =>
    defineFirewallChange<Values>({
      id: `firewall-${kind}-${verb}`,
      input: inputs[verb],
      ...(verb !== 'remove' && { form: { title: `firewall.form-${kind}-${verb}` } }),
      title: `firewall.title-${kind}-${verb}`,
      change: (input, config) => changeNamed(section, verb, input, config),
    })
  return { create: define('create'), edit: define('edit'), remove: define('remove') }
}

export const {
  create: firewallAliasCreate,
  edit: firewallAliasEdit,
  remove: firewallAliasRemove,
} = defineNamed('alias', firewallAliasResource, {
  cidr: parsedText(asList, (value) => (canonicalNetwork(value) ? null : say('firewall.network-rule')), {
    label: 'firewall.network',
  }),
  comment: commentField(),
})

export const {
  create: firewallIpSetCreate,
  edit: firewallIpSetEdit,
  remove: firewallIpSetRemove,
} = defineNamed('ipset', firewallIpSetResource, {
  addresses: parsedText((value) => value, addressesProblem, {
    label: 'firewall.set-addresses',
    help: 'firewall.set-addresses-help',
    lines: 6,
    max: 100_000,
  }).optional(),
  comment: commentField(),
})

export const {
  create: firewallGroupCreate,
  edit: firewallGroupEdit,
  remove: firewallGroupRemove,
} = defineNamed('group', firewallGroupResource, { comment: commentField() })
