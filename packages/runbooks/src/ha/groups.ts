import type { StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { toggle } from '../form/fields.ts'
import { withEdits, type SettingEdits } from '../resource/entries.ts'
import { block, defineOperation, defineResource, editableFields, listChecks, say, toEdits } from '../resource/index.ts'
import { namesOf, withEntry } from './cluster.ts'
import { nameField, nodeFields, printNodes, commentField } from './fields.ts'
import { parseGroup } from './placement.ts'
import { compareFailover, impactOfMoves, previewChecks } from './preview.ts'
import { readGroups, readHaForPlan } from './read.ts'
import { unknownNodeChecks } from './rule-checks.ts'
import { groupList } from './rule-list.ts'

export const haGroupResource = defineResource({
  kind: 'ha-group',
  source: 'pve-ha-manager: src/PVE/API2/HA/Groups.pm',
  noun: 'ha-group',
  path: '/cluster/ha/groups',
  entryPath: '/cluster/ha/groups/{group}',
  idKey: 'group',
  readRows: async (pve) => (await readGroups(pve)) ?? [],
  defaults: { restricted: '0', nofailback: '0' },
  computed: ['type'],
  digestFrom: 'list',
  privilege: { privilege: 'Sys.Console', on: '/' },
  revert: { keys: ['nodes', 'restricted', 'nofailback', 'comment'], addsAndRemoves: true },
  alsoChanges: ['ha'],
  list: groupList,
  read: async (_, pve) => ({ ha: await readHaForPlan(pve) }),
  async usedBy(id, pve) {
    const ha = await readHaForPlan(pve)
    return parseGroup(ha, id, {}).sids.map((sid) => namesOf(ha, [sid]))
  },
  checks: ({ id, from, to }, { ha }) =>
    listChecks(
      !ha.groups && block('rules', say('ha-group.has-rules')),
      to && to['nodes'] !== from?.['nodes'] && unknownNodeChecks(ha, parseGroup(ha, id, to)),
      previewChecks(ha, withEntry(ha, 'groups', { id, to })),
    ),
  compare: (change, { ha }) => compareFailover(ha, withEntry(ha, 'groups', change), parseGroup(ha, change.id, {}).sids),
})

const ownFields = {
  nofailback: toggle({ label: 'ha-group.nofailback' }).default(false),
  comment: commentField({ advanced: true }).optional(),
}
const newNodes = nodeFields('create')
const EditedGroup = z.object({
  group: nameField({ given: true }),
  ...nodeFields('edit'),
  ...editableFields(haGroupResource, ownFields),
})

const editsOf = (
  { group: _group, nodes, first, strict, ...others }: z.infer<typeof EditedGroup>,
  entry: StoredSettings | null,
): SettingEdits => toEdits({ nodes: printNodes({ nodes, first }, entry), restricted: strict, ...others })

export const haGroupCreate = defineOperation(haGroupResource, 'create', {
  input: z.object({ group: nameField(), ...newNodes, nodes: newNodes.nodes.unwrap(), ...ownFields }),
  form: { title: 'ha-group.create-form' },
  edits: (input) => editsOf(input, null),
})

export const haGroupEdit = defineOperation(haGroupResource, 'edit', {
  input: EditedGroup,
  form: { title: 'ha-group.edit-form' },
  edits: (input, { entry }) => editsOf(input, entry),
  impact: (input, { ha, id, entry }) =>
    impactOfMoves(ha, withEntry(ha, 'groups', { id, to: withEdits(entry, editsOf(input, entry)) })),
})

export const haGroupRemove = defineOperation(haGroupResource, 'remove', {
  input: z.object({ group: nameField({ given: true }) }).describe('Remove one HA group'),
})
