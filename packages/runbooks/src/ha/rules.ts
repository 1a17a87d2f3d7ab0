import type { TranslatableMessage } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import type { FieldOptions } from '../form/field-types.ts'
import { choice, guests, toggle } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { withEdits, type SettingEdits } from '../resource/entries.ts'
import {
  defineOperation,
  defineResource,
  editableFields,
  listChecks,
  listNames,
  say,
  toEdits,
} from '../resource/index.ts'
import type { PveReader } from '../resource/index.ts'
import { splitPveList, vmidOfSid, withEntry, type HaCluster } from './cluster.ts'
import { nameField, nodeFields, printNodes, commentField } from './fields.ts'
import { avoidsNodes, parseRule } from './placement.ts'
import { compareFailover, impactOfMoves, previewChecks } from './preview.ts'
import { readHaForPlan, readRules, ruleErrorsIn } from './read.ts'
import { ruleChecks } from './rule-checks.ts'
import { ruleList } from './rule-list.ts'

export const haRuleResource = defineResource({
  kind: 'ha-rule',
  source: 'pve-ha-manager: src/PVE/API2/HA/Rules.pm',
  noun: 'ha-rule',
  path: '/cluster/ha/rules',
  entryPath: '/cluster/ha/rules/{rule}',
  idKey: 'rule',
  readRows: readRules,
  defaults: { strict: '0', disable: '0' },
  computed: ['order', 'errors'],
  digestFrom: 'list',
  privilege: { privilege: 'Sys.Console', on: '/' },
  revert: { keys: ['type', 'resources', 'nodes', 'strict', 'affinity', 'disable', 'comment'], addsAndRemoves: true },
  alsoChanges: ['ha'],
  list: ruleList,
  // PVE needs the type with every edit, and ignores disable=0.
  adaptCall: (values, { from, to }) => ({
    values: { ...values, type: to?.['type'], ...(from && values['disable'] === '0' && { disable: null }) },
  }),
  read: async (_, pve) => ({ ha: await readHaForPlan(pve) }),
  checks(change, { ha }) {
    const refusals = listChecks(change.to && ruleChecks(ha, change.id, change.to))
    return refusals.length > 0 ? refusals : previewChecks(ha, withEntry(ha, 'rules', change))
  },
  compare: (change, { ha }) =>
    change.to && ruleChecks(ha, change.id, change.to).length > 0
      ? []
      : compareFailover(ha, withEntry(ha, 'rules', change), splitPveList((change.to ?? change.from)?.['resources'])),
})

/** PVE only reports the errors of the rule that is written, so all of them are read afterwards. */
async function remark(pve: PveReader): Promise<TranslatableMessage | null> {
  const errors = ruleErrorsIn(await readRules(pve))
  const [words] = Object.values(errors)
  return words === undefined ? null : say('ha-rule.ignored', { rules: listNames(Object.keys(errors)), words })
}

const guestsField = (options: FieldOptions = {}) =>
  guests({ label: 'ha-rule.guests', max: 1000, fits: ({ ha }) => ha !== null, ...options })
const keepChoices = <const Value extends 'nodes' | 'together' | 'apart'>(...values: Value[]) =>
  values.map((value) => ({ value, label: `ha-rule.keep-${value}` as const }))

const NewRule = z
  .object({
    vmids: guestsField(),
    keep: choice(keepChoices('nodes', 'together', 'apart'), { label: 'ha-rule.keep' }).default('nodes'),
    ...nodeFields('create', ({ typed }) => typed['keep'] === 'nodes'),
    rule: nameField({
      suggest({ typed, guests: all }) {
        const first = all.find(({ id }) => [typed['vmids']].flat().includes(id))
        const name = first?.name ?? first?.id
        return name
          ? `${name.replaceAll(/^[^a-z]+|[^\w-]/gi, '').slice(0, 50) || 'guest'}-${String(typed['keep'])}`
          : null
      },
    }),
    comment: commentField({ advanced: true }).optional(),
  })
  .refine(({ keep, nodes }) => keep !== 'nodes' || nodes !== undefined, refinementError(say('rule.checklist'), 'nodes'))

const EditedRule = z.object({
  rule: nameField({ given: true }),
  vmids: guestsField({
    current: ({ resources }) => splitPveList(resources).map((sid) => String(vmidOfSid(sid))),
  }).optional(),
  keep: choice(keepChoices('together', 'apart'), {
    label: 'ha-rule.keep',
    shown: ({ config }) => config?.['type'] === 'resource-affinity',
    current: (settings) => parseRule('', settings).keep,
  }).optional(),
  ...nodeFields('edit', ({ config }) => config?.['type'] === 'node-affinity' && !avoidsNodes(config)),
  ...editableFields(haRuleResource, { comment: commentField().optional() }),
  enabled: toggle({ label: 'storage-edit.enabled', current: ({ disable }) => disable !== '1' }).optional(),
})

type Input = { [Key in keyof z.infer<typeof NewRule>]?: z.infer<typeof NewRule>[Key] | undefined } & {
  enabled?: boolean | undefined
}
type Readings = { id: string; entry: StoredSettings | null; ha: HaCluster }

function editsOf(input: Input, { entry, ha }: Readings): SettingEdits {
  const { vmids, keep, strict, enabled } = input
  const type = entry?.['type'] ?? (keep === 'nodes' ? 'node-affinity' : 'resource-affinity')
  const sids = vmids?.map((vmid) => (`ct:${vmid}` in ha.resources ? `ct:${vmid}` : `vm:${vmid}`))
  return toEdits({
    type,
    resources: sids && [...new Set(sids)].toSorted(),
    ...(type === 'node-affinity'
      ? { nodes: printNodes(input, entry), strict }
      : { affinity: keep && (keep === 'together' ? 'positive' : 'negative') }),
    comment: input.comment,
    disable: enabled === undefined ? undefined : !enabled || null,
  })
}

const impactOf = (input: Input, readings: Readings) =>
  impactOfMoves(
    readings.ha,
    withEntry(readings.ha, 'rules', { id: readings.id, to: withEdits(readings.entry, editsOf(input, readings)) }),
  )

const writeRule = (verb: 'create' | 'edit', input: z.ZodType<Input>) =>
  defineOperation(haRuleResource, verb, {
    input,
    form: { title: `ha-rule.${verb}-form` },
    edits: editsOf,
    impact: impactOf,
    steps: (_, __, write) => [write({ remark })],
  })

export const haRuleCreate = writeRule('create', NewRule)
export const haRuleEdit = writeRule('edit', EditedRule)
export const haRuleRemove = defineOperation(haRuleResource, 'remove', {
  input: z.object({ rule: nameField({ given: true }) }).describe('Remove one HA rule'),
  steps: (_, __, write) => [write({ remark })],
})
