import type { TranslatableMessage } from '@steward/contracts'
import {
  entriesOf,
  findMacro,
  formatRule,
  fromVersionSettings,
  parseScope,
  toVersionSettings,
  type FirewallConfig,
} from '@steward/verdicts/firewall'
import * as z from 'zod'
import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { withEdits } from '../resource/entries.ts'
import { say } from '../say.ts'
import { changedAgainChecks, revertInputShape } from '../shared/revert-input.ts'
import { defineFirewallChange, scopeField } from './define-change.ts'
import { isValidOption } from './options.ts'
import { ruleConflicts } from './rule-input.ts'

/** What PVE's API cannot write at each level, although its files may have it. */
export const unwritableOptions = {
  datacenter: /^(delete|digest)$/,
  node: /^(delete|digest|node|protection_limit)$|\./,
  guest: /^(delete|digest|node|vmid|ips|ips_queues|layer2_protocols)$|^group\./,
  group: /^/,
}

/** Why PVE would refuse one of the rules to add. It would do so only after others have been removed. */
async function findRefusedRule(
  pve: PveReader,
  scope: string,
  before: FirewallConfig,
  after: FirewallConfig,
): Promise<TranslatableMessage | undefined> {
  const added = Object.keys(after)
    .filter((section) => /^rules$|^groups\//.test(section))
    .flatMap((section) => {
      const present = new Set(entriesOf(before, section).map(formatRule))
      const own = section === 'rules' ? scope : section.replace('groups/', 'group/')
      return entriesOf(after, section).flatMap((rule) => (present.has(formatRule(rule)) ? [] : { rule, own }))
    })
  const macro = await findMissingMacro(
    pve,
    added.flatMap(({ rule }) => rule.macro ?? []),
  )
  if (macro) return say('firewall.no-such-macro', { macro })
  return added.flatMap(({ rule, own }) => Object.values(ruleConflicts(rule, own))).find((says) => says !== false)
}

/** A macro that Steward does not offer may be a typo in the file, or belong to a newer version of PVE. */
async function findMissingMacro(pve: PveReader, names: readonly string[]): Promise<string | undefined> {
  if (names.every(findMacro)) return undefined
  const known = new Set((await pve.get('/cluster/firewall/macros')).map(({ macro }) => macro.toLowerCase()))
  return names.find((name) => !known.has(name.toLowerCase()))
}

export const firewallRevert = defineFirewallChange({
  id: 'firewall-put-back',
  input: z.object({
    scope: scopeField('node', 'guest'),
    ...revertInputShape(/^([a-z][a-z\d_]{1,40}|alias\.[A-Za-z][\w-]{1,63}|(ipset|group)\.[a-z][a-z\d_-]{1,63})$/),
  }),
  title: 'firewall.title-put-back',
  async change(input, before, { pve }) {
    const now = toVersionSettings(before)
    const key = Object.keys(input.lines).find((name) => unwritableOptions[parseScope(input.scope).level].test(name))
    if (key !== undefined) return { checks: [block('option', say('firewall.no-such-option', { key }))] }
    const config = fromVersionSettings(withEdits(now, input.lines))
    const isValid = Object.entries(input.lines).every(([name, value]) => value === null || isValidOption(name, value))
    if (!config || !isValid || !/^[01]$/.test(input.lines['enable'] ?? '0'))
      return { checks: [block('lines', say('firewall.bad-lines'))] }
    const refused = await findRefusedRule(pve, input.scope, before, config)
    if (refused) return { checks: [block('rule', refused, 'firewall')] }
    return { config, checks: changedAgainChecks(input, now) }
  },
})
