import type { RunSubject } from '@steward/contracts'
import * as z from 'zod'
import { noImpact } from '../define-runbook.ts'
import { choice, entry, guest as guestField, number, text, toggle } from '../form/fields.ts'
import { withEdits, type SettingEdits } from '../resource/entries.ts'
import { block, defineOperation, editableFields, listChecks, say, toEdits } from '../resource/index.ts'
import { guestExistsCheck, notTemplateChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { guestTitleParams, readGuest } from '../shared/guest/read-guest.ts'
import { requestOf, sidOf, vmidOfSid, withEntry, type HaCluster } from './cluster.ts'
import { idPattern, commentField } from './fields.ts'
import { impactOfMoves } from './preview.ts'
import { removalChecks, removalSteps, whyInRules } from './removal.ts'
import { haResource, powerEffectOf } from './resource.ts'

const sidField = text({ label: 'ha.sid', max: 12, pattern: /^(vm|ct):[1-9]\d{2,8}$/, rule: say('ha.sid'), given: true })
const subjectOf = (sid: string): RunSubject => ({ kind: 'guest', id: String(vmidOfSid(sid)) })
/** A plan has a title even if the user may read nothing. */
const nameIn = (sid: string, { ha }: { ha?: HaCluster }) => ({ name: ha?.guests[sid]?.name ?? sid })

/** Adds a guest in the state that it has. PVE's default would start a stopped one. */
export const haCreate = defineOperation(haResource, 'create', {
  input: z.object({ vmid: guestField({ fits: ({ template, ha }) => !template && ha === null }) }),
  form: { title: 'ha.create-form' },
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  chooseId: async ({ vmid }, pve) => sidOf((await pve.guest.find(vmid)) ?? { kind: 'qemu', vmid }),
  read: ({ vmid }, pve) => readGuest(vmid, pve),
  title: ({ vmid }, { guest }) => say('setting.ha-add', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(guestExistsCheck(readings), notTemplateChecks(readings), unlockedChecks(readings)),
  edits: (_, { guest }) => ({ state: guest?.status === 'running' ? 'started' : 'stopped' }),
  steps({ vmid }, { id, guest }, write) {
    const step = write()
    const { undo } = step
    return [
      {
        ...step,
        // HA would start or stop a guest whose state has changed since the plan.
        guard: async (pve) =>
          (await pve.guest.find(vmid))?.status === guest?.status
            ? ((await step.guard?.(pve)) ?? null)
            : say('config.changed'),
        undo: typeof undo === 'object' && 'act' in undo ? { ...undo, guard: (pve) => whyInRules(pve, id) } : undo,
      },
    ]
  },
  impact: () => ({ ...noImpact, says: say('setting.ha-costs') }),
})

const Edited = z.object({
  sid: sidField,
  usesGroups: toggle({ label: 'ha.uses-groups', given: true }).default(false),
  state: choice(
    (['started', 'stopped', 'disabled', 'ignored'] as const).map((value) => ({ value, label: `ha.request-${value}` })),
    { label: 'ha.request', current: requestOf },
  ).optional(),
  ...editableFields(haResource, {
    group: entry({
      of: ['ha-group'],
      pattern: idPattern,
      label: 'ha.group',
      none: 'ha.no-group',
      shown: ({ typed }) => typed['usesGroups'] === true,
    }).optional(),
    failback: toggle({ label: 'ha.failback', shown: ({ typed }) => typed['usesGroups'] !== true }),
    max_restart: number({ label: 'ha.max-restart', min: 0, max: 100 }).optional(),
    max_relocate: number({ label: 'ha.max-relocate', min: 0, max: 100 }).optional(),
    comment: commentField().optional(),
  }),
})
const editsOf = ({ sid: _sid, usesGroups: _usesGroups, ...fields }: z.infer<typeof Edited>): SettingEdits =>
  toEdits(fields)

export const haEdit = defineOperation(haResource, 'edit', {
  input: Edited,
  form: { title: 'ha.edit-form' },
  subject: ({ sid }) => subjectOf(sid),
  title: ({ sid }, readings) => say('ha.edit', nameIn(sid, readings)),
  edits: editsOf,
  checks(input, { ha }) {
    const { group, state } = editsOf(input)
    return listChecks(
      ha.guests[input.sid]?.state === 'error' && state !== 'disabled' && block('ha', say('check.ha-error')),
      group && !Object.hasOwn(ha.groups ?? {}, group) && block('group', say('ha.unknown-group', { group })),
    )
  },
  steps(input, { ha, id, entry: from }, write) {
    const effect = powerEffectOf(ha, { id, from, to: withEdits(from, editsOf(input)) })
    const guest = ha.guests[id]
    if (!effect || !guest || ha.isDisarmed || guest.isRunning === null) return [write()]
    const { vmid, kind, node, name, state } = guest
    const status = effect === 'starts' ? 'running' : 'stopped'
    const stopped = { vmid, kind, node, name, status: 'running', ha: { managed: true, state } }
    return [
      write(effect === 'stops' ? { effects: [{ kind: 'stops-guest', node, guest: stopped }] } : {}),
      {
        id: 'wait',
        title: say(`ha.wait-${effect}`, { name }),
        act: null,
        verify: async (pve) => ((await pve.guest.find(vmid))?.status === status ? null : say('ha.not-yet')),
        waitSec: 300,
        undo: 'nothing-to-undo',
      },
    ]
  },
  impact(input, { ha, id, entry: from }) {
    const change = { id, from, to: withEdits(from, editsOf(input)) }
    return powerEffectOf(ha, change) === 'stops'
      ? { ...noImpact, downtime: 'off' }
      : impactOfMoves(ha, withEntry(ha, 'resources', change))
  },
})

export const haRemove = defineOperation(haResource, 'remove', {
  input: z.object({ sid: sidField }).describe('Remove a guest from HA and from its HA rules'),
  subject: ({ sid }) => subjectOf(sid),
  title: ({ sid }, readings) => say('setting.ha-remove', nameIn(sid, readings)),
  checks: ({ sid }, { ha }) => removalChecks(ha, sid),
  steps: ({ sid }, { ha }, write) => removalSteps(ha, sid, write()),
  impact: () => ({ downtime: 'none', data: 'settings', says: say('setting.ha-ends') }),
})
