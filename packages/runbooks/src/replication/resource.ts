import * as z from 'zod'
import { block, listChecks, warn } from '../define-runbook.ts'
import { number, text, toggle } from '../form/fields.ts'
import { calendarEvent, comment, defineOperation, defineResource, editableFields, toEdits } from '../resource/index.ts'
import type { Entry, EntryReadings, Permission, PveReader } from '../resource/index.ts'
import { say } from '../say.ts'
import { replicationList } from './list.ts'

export const vmidOf = (id: string): number => Number(id.split('-')[0])

/** pve-guest-common: src/PVE/ReplicationConfig.pm, parse_replication_job_id */
const pattern = /^[1-9]\d{2,8}-\d{1,9}$/
export const jobId = text({ label: 'replication.id', max: 20, pattern, rule: say('replication.id-rule'), given: true })

export const jobFields = {
  schedule: calendarEvent({ label: 'replication.schedule' }).default('*/15'),
  rate: number({
    label: 'replication.rate',
    help: 'replication.rate-help',
    min: 1,
    max: 100_000,
    unit: 'MB/s',
    advanced: true,
  }).optional(),
  comment: comment({ advanced: true }).optional(),
}

export async function readJobContext(vmid: number, pve: PveReader) {
  // From the cluster's files, so that the jobs of an offline node can be edited too.
  const [guest, nodes] = await Promise.all([pve.guest.configured(vmid), pve.cluster.nodes()])
  const version = nodes.find(({ name }) => name === guest?.node)?.version ?? nodes.find((node) => node.version)?.version
  return {
    guest: guest && { name: guest.name, node: guest.node },
    isHaManaged: guest?.ha.managed ?? false,
    offline: nodes.flatMap(({ name, isMember }) => (isMember ? [] : [name])),
    isPve8: version?.startsWith('8.') ?? false,
  }
}
export type JobReadings = EntryReadings & Awaited<ReturnType<typeof readJobContext>>

/** PVE 8 has no privilege for replication. */
export const replicationPermission = (vmid: number, isPve8: boolean): Permission =>
  isPve8 ? { path: '/storage', privilege: 'Datastore.Allocate' } : { path: `/vms/${vmid}`, privilege: 'VM.Replicate' }

export const titleParams = (id: string, { guest }: JobReadings) => ({ id, name: guest?.name ?? String(vmidOf(id)) })

export const stored = { version: 2, added: ({ job }: { job: Entry | null }) => ({ entry: job?.settings ?? null }) }

export const replicationResource = defineResource({
  kind: 'replication',
  source: 'pve-manager: PVE/API2/ReplicationConfig.pm',
  noun: 'replication-job',
  path: '/cluster/replication',
  entryPath: '/cluster/replication/{id}',
  idKey: 'id',
  defaults: { schedule: '*/15', disable: '0' },
  computed: ['guest', 'jobnum'],
  digestFrom: 'entry',
  privilege: { privilege: 'VM.Replicate', or: 'Datastore.Allocate' },
  revert: { keys: [...Object.keys(jobFields), 'disable'], addsAndRemoves: false },
  list: replicationList,
  examples: {
    scenario: 'two-nodes',
    inputs: {
      'replication-create': { vmid: 103, target: 'pve1', rate: 50 },
      'replication-edit': { id: '100-0', schedule: '*/5', enabled: false },
      'replication-run': { id: '101-0' },
      'replication-remove': { id: '101-0' },
    },
  },
  subject: (id) => ({ kind: 'guest', id: String(vmidOf(id)) }),
  read: (id, pve) => readJobContext(vmidOf(id), pve),
  missingCheck: (id) => block('job', say('replication.missing', { id })),
  permissions: ({ id }, { isPve8 }) => [replicationPermission(vmidOf(id), isPve8)],
  checks({ id, from, to }, { isHaManaged }) {
    if (to?.['remove_job']) return [block('removing', say('replication.removing', { id }))]
    const pauses = to?.['disable'] === '1' && from?.['disable'] !== '1'
    return listChecks(pauses && isHaManaged && warn('ha', say('replication.pause-ha')))
  },
})

export const replicationEdit = defineOperation(replicationResource, 'edit', {
  input: z.object({
    id: jobId,
    ...editableFields(replicationResource, jobFields),
    enabled: toggle({ label: 'storage-edit.enabled', current: ({ disable }) => disable !== '1' }).optional(),
  }),
  form: { title: 'replication.edit-form' },
  stored,
  title({ id, enabled, ...others }, readings) {
    const onlyToggles = enabled !== undefined && Object.keys(others).length === 0
    return say(`replication.${onlyToggles ? (enabled ? 'resume' : 'pause') : 'edit'}`, titleParams(id, readings))
  },
  edits: ({ id: _id, enabled, ...fields }) =>
    toEdits({ ...fields, disable: enabled === undefined ? enabled : !enabled || null }),
})
