import type { RunCheck } from '@steward/contracts'
import {
  entriesOf,
  isRuleOn,
  parseScope,
  ruleId,
  ruleKeys,
  type FirewallConfig,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import * as z from 'zod'
import { block, listChecks, inform, warn } from '../define-runbook.ts'
import { entry, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { withEdits } from '../resource/entries.ts'
import { editableFields, toEdits } from '../resource/index.ts'
import { say } from '../say.ts'
import { describeRule, sayWith } from '../shared/firewall/wording.ts'
import { defineFirewallChange, scopeField, type Proposal } from './define-change.ts'
import { firewallRuleResource, ruleSectionOf } from './rule-resource.ts'
import { ruleConflicts, ruleFields, scopeIn } from './rule-input.ts'

const scope = scopeField('node', 'guest', 'group')
const idPattern = /^\d{1,5}-[\da-f]{8}$/
const id = text({
  label: 'firewall.rule',
  help: 'firewall.rule-help',
  pattern: idPattern,
  rule: say('firewall.rule-help'),
  given: true,
})
const above = entry({
  of: ['firewall-rule'],
  scope: scopeIn,
  pattern: idPattern,
  label: 'firewall.above',
  none: 'firewall.at-end',
}).optional()

function withInput(former: FirewallEntry | null, input: object): FirewallEntry {
  const { group, ...values } = withEdits(former, toEdits(input))
  const isGroup = values['type'] === 'group'
  const keys: readonly string[] = isGroup ? ['type', 'action', 'iface', 'enable', 'comment'] : ruleKeys
  const kept = Object.entries(values).filter(
    ([key, value]) => keys.includes(key) && (value !== 'nolog' || former?.[key] === value),
  )
  return { ...Object.fromEntries(kept), ...(isGroup && { action: group ?? former?.action ?? '' }) }
}

const conditions = ruleKeys.filter((key) => !['action', 'log', 'enable', 'comment'].includes(key))

/** Only finds the plain case: an earlier rule has no condition that the later one lacks. */
const hides = (earlier: FirewallEntry, later: FirewallEntry): boolean =>
  earlier.type !== 'group' &&
  earlier.error === undefined &&
  isRuleOn(earlier) &&
  isRuleOn(later) &&
  conditions.every((key) => earlier[key] === undefined || earlier[key] === later[key])

function orderChecks(rules: readonly FirewallEntry[], rule: FirewallEntry): RunCheck[] {
  const at = rules.indexOf(rule)
  const hiding = rules.slice(0, at).findIndex((earlier) => hides(earlier, rule))
  const hidden = rules.findIndex(
    (later, position) => position > at && later.action !== rule.action && hides(rule, later),
  )
  return listChecks(
    hiding >= 0 && warn('order', say('firewall.never-reached', { position: hiding })),
    hiding < 0 && hidden >= 0 && warn('order', say('firewall.hides', { position: hidden })),
  )
}

type Place = { scope: string; id?: string; above?: string | undefined }

/** Replaces the rule `id` by the result of `change`. With `moves`, that goes above the rule `above`, or to the end. */
function changeRule(
  place: Place,
  config: FirewallConfig,
  moves: boolean,
  change: (rule: FirewallEntry | null) => FirewallEntry | null,
): Proposal {
  const section = ruleSectionOf(place.scope)
  if (!(section in config))
    return { checks: [block('group', say('firewall.no-such-name', { name: parseScope(place.scope).id }))] }
  const rules = entriesOf(config, section)
  const find = (wanted: string | undefined) =>
    wanted === undefined ? null : rules.find((rule, at) => ruleId(rule, at) === wanted)
  const [former, next] = [find(place.id), find(place.above)]
  if (former === undefined || next === undefined) return { checks: [block('rule', say('firewall.rule-changed'))] }
  const rule = change(former)
  const others = rules.filter((other) => other !== former)
  if (!rule)
    return {
      config: { ...config, [section]: others },
      checks: listChecks(
        former &&
          inform(
            'rule',
            sayWith('firewall.removes', { position: rules.indexOf(former), meaning: describeRule(former) }),
          ),
      ),
    }
  const position =
    former && (!moves || next === former) ? rules.indexOf(former) : next ? others.indexOf(next) : others.length
  const list = others.toSpliced(position, 0, rule)
  const conflicts = rule === former ? [] : Object.entries(ruleConflicts(rule, place.scope))
  const keepsError =
    former?.error !== undefined && rule !== former && conditions.every((key) => rule[key] === former[key])
  return {
    config: { ...config, [section]: list },
    checks: listChecks(
      inform(
        'rule',
        sayWith(isRuleOn(rule) ? 'firewall.becomes' : 'firewall.becomes-disabled', {
          position,
          meaning: describeRule(rule),
        }),
      ),
      rule.action === 'ACCEPT' && hides(rule, { type: 'in' }) && warn('open', say('firewall.allows-all')),
      conflicts.flatMap(([field, says]) => (says ? block(field, says, 'input') : [])),
      former && (former.type === 'group') !== (rule.type === 'group') && block('kind', say('firewall.type-rule')),
      keepsError && block('invalid', say('firewall.still-invalid', { words: former.error ?? '' })),
      rule.type === 'forward' && warn('forward', say('firewall.forward-unchecked')),
      orderChecks(list, rule),
    ),
  }
}

export const firewallRuleCreate = defineFirewallChange({
  id: 'firewall-rule-create',
  input: z
    .object({ scope, ...ruleFields, above })
    .refine(({ type, group }) => type !== 'group' || group !== undefined, refinementError(say('rule.choose'), 'group')),
  form: { title: 'firewall.add-rule' },
  title: 'firewall.title-rule-create',
  change: (input, config) => changeRule(input, config, true, () => withInput(null, input)),
})

export const firewallRuleEdit = defineFirewallChange({
  id: 'firewall-rule-edit',
  input: z.object({ scope, id, ...editableFields(firewallRuleResource, ruleFields) }),
  form: { title: 'firewall.edit-rule' },
  title: 'firewall.title-rule-edit',
  change: (input, config) => changeRule(input, config, false, (rule) => withInput(rule, input)),
})

export const firewallRuleMove = defineFirewallChange({
  id: 'firewall-rule-move',
  input: z.object({ scope, id, above }),
  form: { title: 'firewall.move-rule' },
  title: 'firewall.title-rule-move',
  change: (input, config) => changeRule(input, config, true, (rule) => rule),
})

export const firewallRuleRemove = defineFirewallChange({
  id: 'firewall-rule-remove',
  input: z.object({ scope, id }).describe('Remove a firewall rule'),
  title: 'firewall.title-rule-remove',
  change: (input, config) => changeRule(input, config, false, () => null),
})
