import type { RunCheck } from '@steward/contracts'
import { parseVmidList } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, warn } from '../define-runbook.ts'
import { pool, storage, Vmid } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import type { PveReader } from '../pve-reader.ts'
import { withEdits, type SettingEdits } from '../resource/entries.ts'
import { defineOperation, type EntryReadings } from '../resource/operations.ts'
import { say } from '../say.ts'
import { fleecingStorageOf, JobId, jobName, optionsOf, selectedGuests, storedJobReadings } from './job.ts'
import {
  countDeleted,
  deletionChecks,
  previewRetention,
  printRetention,
  retentionChecks,
  scheduleChecks,
  withoutUsual,
  type GuestRetention,
} from './preview.ts'
import { jobResource, jobUpdate } from './resource.ts'
import { readSubvolumes, subvolumeChecks, type SubvolumeReadings } from './subvolumes.ts'

const Count = z.number().int().min(0).max(9999).optional()
const Rules = z.object({
  'keep-last': Count,
  'keep-hourly': Count,
  'keep-daily': Count,
  'keep-weekly': Count,
  'keep-monthly': Count,
  'keep-yearly': Count,
})
const rulesIn = (input: z.infer<typeof Rules>) =>
  Object.fromEntries(Rules.keyof().options.flatMap((rule) => (input[rule] === undefined ? [] : [[rule, input[rule]]])))
const hasRule = (input: z.infer<typeof Rules>) => Object.keys(rulesIn(input)).length > 0

const Line = z
  .string()
  .trim()
  .regex(/^\P{Cc}*$/u)

/** Whatever is left out stays as it is. */
const Input = z
  .object({
    id: JobId,
    comment: Line.max(512).optional(),
    schedule: Line.min(1).max(128).optional(),
    storage: storage().optional(),
    mode: z.enum(['snapshot', 'suspend', 'stop']).optional(),
    vmids: z.array(Vmid).min(1).max(5000).optional(),
    allExcept: z.array(Vmid).max(5000).optional(),
    pool: pool().optional(),
    bwlimit: z.number().int().min(1).max(2_000_000_000).nullable().optional(),
    fleecingStorage: storage().nullable().optional(),
    retention: z.enum(['own', 'storage']).optional(),
    ...Rules.shape,
  })
  .refine(
    (input) => [input.vmids, input.allExcept, input.pool].filter(Boolean).length <= 1,
    refinementError(say('job.one-selection'), 'vmids'),
  )
  .refine(
    (input) => input.retention !== 'storage' || !hasRule(input),
    refinementError(say('rule.storage-retention-with-rules'), 'retention'),
  )
  .refine((input) => Object.keys(input).length > 1, refinementError(say('job.nothing-given')))
type Input = z.infer<typeof Input>

type Readings = EntryReadings &
  SubvolumeReadings & {
    nextRuns: readonly number[] | null
    /** The content types of the new storage, and the nodes with selected guests that cannot use it. */
    target: { content: readonly string[] | null; without: readonly string[] }
    /** Guests that the job no longer selects. */
    dropped: readonly string[]
    /** Listed VMIDs and a pool that do not exist. */
    unknown: readonly string[]
    retention: readonly GuestRetention[] | null
    usualDeletions: number
    /** What only the edited job deletes; null if the edit may cause deletions that could not be listed. */
    newlyDeleted?: readonly GuestRetention[] | null
    /** The new fleecing storage takes no disks, or a node of the job lacks it. */
    cannotFleece?: true
  }

const listOf = (vmids: readonly number[]) => [...new Set(vmids)].toSorted((a, b) => a - b).join()

function changesOf(input: Input): SettingEdits {
  const {
    comment,
    schedule,
    storage: to,
    mode,
    vmids,
    allExcept,
    pool: name,
    retention,
    bwlimit,
    fleecingStorage,
  } = input
  const none = { all: null, exclude: null, pool: null, vmid: null }
  return {
    ...(comment !== undefined && { comment: comment || null }),
    ...(schedule !== undefined && { schedule }),
    ...(to !== undefined && { storage: to, dumpdir: null }),
    ...(mode !== undefined && { mode }),
    ...(bwlimit !== undefined && { bwlimit: bwlimit?.toString() ?? null }),
    ...(fleecingStorage !== undefined && { fleecing: fleecingStorage && `enabled=1,storage=${fleecingStorage}` }),
    ...(vmids && { ...none, vmid: listOf(vmids) }),
    ...(allExcept && { ...none, all: '1', exclude: listOf(allExcept) || null }),
    ...(name !== undefined && { ...none, pool: name }),
    ...(retention === 'storage' && { 'prune-backups': null }),
    ...((retention === 'own' || hasRule(input)) && { 'prune-backups': printRetention(rulesIn(input)) }),
  }
}

/** Edits one of PVE's backup jobs. */
export const backupJobEdit = defineOperation(jobResource, 'edit', {
  id: 'backup-job-edit',
  input: Input,
  read,
  stored: storedJobReadings,
  title: (input, readings) => say('job.edit-title', { job: jobName(input, readings) }),
  checks: checksOf,
  edits: changesOf,
  ...jobUpdate<Input, Readings>(({ newlyDeleted }) => newlyDeleted),
})

async function read(input: Input, pve: PveReader, readings: EntryReadings): Promise<Readings> {
  const all = await pve.backup.guests()
  const before = optionsOf(readings)
  const options = withEdits(before, changesOf(input))
  const [former, guests] = [selectedGuests(before, all), selectedGuests(options, all)]
  const nextRuns = options['schedule'] ? await pve.backup.nextRuns(options['schedule'], 3) : null
  const at = nextRuns?.[0] ?? pve.now()
  const stays = before['storage'] === options['storage']
  const [retention = null, usual = []] =
    (await previewRetention(pve, [
      { options, guests, at },
      ...(stays ? [{ options: before, guests: former, at }] : []),
    ])) ?? []
  const mayDeleteMore =
    options['prune-backups'] !== 'keep-all=1' &&
    (!stays || options['prune-backups'] !== before['prune-backups'] || guests.some((guest) => !former.includes(guest)))
  const storages = await pve.storage.settings()
  const settings = storages.find((setting) => setting.storage === options['storage'])
  const nodes = [...new Set(guests.map(({ node }) => node))]
  const fleecing = storages.find((setting) => setting.storage === input.fleecingStorage)
  const canFleece =
    fleecing?.content.includes('images') && nodes.every((node) => fleecing.nodes?.includes(node) ?? true)
  const [selected, existing] = [new Set(guests), new Set(all.map(({ vmid }) => vmid))]
  const isPoolMissing = input.pool !== undefined && !(await pve.cluster.pools()).includes(input.pool)
  return {
    ...readings,
    ...(await readSubvolumes(options, guests, pve)),
    nextRuns,
    target: {
      content: settings?.content ?? null,
      without: nodes.filter((node) => settings?.nodes && !settings.nodes.includes(node)),
    },
    dropped: former.flatMap((guest) => (selected.has(guest) ? [] : [guest.name])),
    unknown: isPoolMissing
      ? [String(input.pool)]
      : parseVmidList(options['vmid']).flatMap((vmid) => (existing.has(vmid) ? [] : [String(vmid)])),
    retention,
    usualDeletions: countDeleted(usual),
    newlyDeleted: retention ? withoutUsual(retention, usual) : mayDeleteMore ? null : [],
    ...(input.fleecingStorage && !canFleece && { cannotFleece: true as const }),
  }
}

function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { nextRuns, target, dropped, unknown, retention, usualDeletions } = readings
  const options = withEdits(optionsOf(readings), changesOf(input))
  // Without a storage, each node uses its own default.
  const name = options['storage'] ?? null
  const unusable = say(target.content === null ? 'backup.no-storage' : 'backup.no-content', { storage: name ?? '' })
  return listChecks(
    // What is wrong with the job already must not prevent other repairs.
    scheduleChecks(options['schedule'] ?? '', nextRuns).map((check) =>
      input.schedule === undefined && check.level === 'block' ? warn(check.id, check.says) : check,
    ),
    name !== null && !target.content?.includes('backup') && (input.storage ? block : warn)('storage', unusable),
    target.without.length > 0 &&
      warn('nodes', say('job.not-everywhere', { storage: name ?? '', nodes: target.without.join(', ') })),
    dropped.length > 0 && warn('dropped', say('job.dropped', { names: dropped.join(', ') })),
    unknown.length > 0 &&
      (input.pool
        ? block('unknown', say('job.no-pool', { pool: input.pool }))
        : warn('unknown', say('job.unknown-guests', { vmids: unknown.join(', ') }))),
    readings.cannotFleece && warn('fleecing', say('job.cannot-fleece', { storage: input.fleecingStorage ?? '' })),
    // pve-docs: vzdump.adoc, "VM Backup Fleecing"
    Boolean(input.bwlimit) && !fleecingStorageOf(options['fleecing']) && warn('bwlimit', say('job.limit-slows-writes')),
    input.mode === 'stop' && warn('mode', say('job.stops-guests')),
    subvolumeChecks(readings),
    // What is deleted depends on the time of the next run.
    !(input.schedule !== undefined && !nextRuns?.length) && [
      ...retentionChecks(retention, usualDeletions),
      ...deletionChecks(readings.newlyDeleted ?? []),
    ],
  )
}
