import type { RunCheck } from '@steward/contracts'
import { formatDisplaySize } from '@steward/pve-format'
import * as z from 'zod'
import { isStorageActive } from '@steward/verdicts'
import { deletionChecks, printRetention } from '../backup-job/preview.ts'
import { block, defineRunbook, listChecks, inform, warn } from '../define-runbook.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, guests, node, number, storage } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { fieldValueOf } from '../form/suggest.ts'
import type { BackupFile, PveReader } from '../pve-reader.ts'
import { say, timeParameter, type RunMessageKey } from '../say.ts'
import type { Step } from '../step.ts'
import { backupPermissions, deleteBackupStep, pruningRefusedCheck } from './backup-file.ts'

/** Each backup is a step of its own. The oldest go first, and another run deletes the rest. */
const maxDeleted = 200

const ruleNames = ['keep-last', 'keep-hourly', 'keep-daily', 'keep-weekly', 'keep-monthly', 'keep-yearly'] as const
const keep = (label: RunMessageKey, first = '0', advanced = false) =>
  number({ label, min: 0, max: 9999, initial: () => first, advanced }).default(0)
const placesOf = ({ storages }: FormContext) =>
  storages.filter((row) => isStorageActive(row) && row.content.includes('backup'))
const chosenPlaces = (about: FormContext) =>
  placesOf(about).filter((row) => row.storage === fieldValueOf(about, 'storage'))

const Input = z
  .object({
    storage: storage({
      label: 'job.storage',
      fits: ({ content }) => content.includes('backup'),
      suggest: (about) => placesOf(about).toSorted((a, b) => Number(b.shared) - Number(a.shared))[0]?.storage ?? null,
    }),
    node: node({
      advanced: (about) => chosenPlaces(about).length === 1 || chosenPlaces(about).some(({ shared }) => shared),
      fits: ({ name }, about) => chosenPlaces(about).some((row) => row.node === name),
      suggest: (about) => chosenPlaces(about)[0]?.node ?? null,
    }),
    which: choice(
      [
        { value: 'all', label: 'job.all', help: 'prune.all-why' },
        { value: 'some', label: 'job.some' },
      ],
      { label: 'job.which' },
    ).optional(),
    vmids: guests({
      label: 'job.some',
      max: 5000,
      shown: (about) => fieldValueOf(about, 'which') === 'some',
    }).optional(),
    'keep-last': keep('prune.keep-last'),
    'keep-hourly': keep('prune.keep-hourly', '0', true),
    'keep-daily': keep('job.recent', '7'),
    'keep-weekly': keep('job.keep-weekly', '4'),
    'keep-monthly': keep('job.keep-monthly'),
    'keep-yearly': keep('prune.keep-yearly', '0', true),
  })
  .refine((input) => input.which !== 'some' || input.vmids !== undefined, refinementError(say('rule.choose'), 'vmids'))
  .refine((input) => ruleNames.some((rule) => input[rule] > 0), refinementError(say('prune.no-rule'), 'keep-last'))
type Input = z.infer<typeof Input>

export type Pruned = {
  vmid: number
  name: string
  /** Oldest first. */
  deleted: readonly Pick<BackupFile, 'volid' | 'takenAt' | 'bytes'>[]
  kept: readonly string[]
  /** All backups that stay are damaged, and a deleted one is not. */
  keepsOnlyDamaged: boolean
}
type Readings = {
  isUsable: boolean
  isPruningRefused?: true
  /** A Backup Server stores each block once, so the sizes of its backups are not what deleting them frees. */
  isDeduplicated?: true
  guests: readonly Pruned[]
  total: number
  left: number
  timeZone?: string | null
}

/**
 * Deletes the backups that retention rules do not keep. PVE's own prune decides again when it runs, so this one asks
 * for PVE's preview and deletes its backups one by one.
 */
export const backupPrune = defineRunbook<Input, Readings>({
  id: 'backup-prune',
  changes: ['backups'],
  input: Input,
  form: { title: 'prune.form' },
  subject: ({ storage: id }) => ({ kind: 'storage', id }),
  read,
  title: ({ storage: name }) => say('prune.title', { storage: name }),
  checks: checksOf,
  confirm: ({ storage: name }) => name,
  steps: (input, readings) => readings.guests.flatMap((guest) => pruneSteps(input, guest)),
  impact: () => ({ downtime: 'none', data: 'lost', says: say('backup-file.gone') }),
  permissions: [
    { privilege: 'Datastore.AllocateSpace', on: ({ storage: name }) => `/storage/${name}` },
    { privilege: 'VM.Backup' },
    (input, readings) => readings.guests.flatMap(({ vmid }) => backupPermissions({ ...input, vmid }).slice(1)),
  ],
})

async function read(input: Input, pve: PveReader): Promise<Readings> {
  const place = { node: input.node, storage: input.storage }
  const found = (await pve.storage.on(input.node)).find((other) => other.storage === input.storage)
  if (!found?.active || !found.content.includes('backup')) return { isUsable: false, guests: [], total: 0, left: 0 }
  const rules = printRetention(Object.fromEntries(ruleNames.map((rule) => [rule, input[rule]])))
  const marked = await pve.backup.toPrune(place, rules)
  if (marked === null) return { isUsable: true, isPruningRefused: true, guests: [], total: 0, left: 0 }
  const listed = await pve.backup.files(place)
  // PVE would let the backups of a new guest push out those of a former one with its VMID.
  const files = listed.filter(({ vmid, former }) => !former && (input.vmids?.includes(vmid) ?? true))
  const names = new Map((await pve.backup.guests()).map(({ vmid, name }) => [vmid, name]))
  return {
    isUsable: true,
    ...(found.kind === 'pbs' && { isDeduplicated: true }),
    ...groupPruned(files, new Set(marked), names),
    total: files.length,
    timeZone: pve.backup.timeZone(input.node),
  }
}

/** Divides each guest's backups, given newest first, by PVE's preview. `left`: how many are too many for one run. */
export function groupPruned(
  files: readonly BackupFile[],
  marked: ReadonlySet<string>,
  names: ReadonlyMap<number, string>,
): Pick<Readings, 'guests' | 'left'> {
  const prunable = files.filter((file) => marked.has(file.volid) && !file.protected)
  const chosen = new Set(prunable.slice(-maxDeleted))
  const pruned = [...Map.groupBy(files, ({ vmid }) => vmid)].map(([vmid, own]): Pruned => {
    const [deleted, kept] = [own.filter((file) => chosen.has(file)), own.filter((file) => !chosen.has(file))]
    return {
      vmid,
      name: names.get(vmid) ?? String(vmid),
      deleted: deleted.toReversed().map(({ volid, takenAt, bytes }) => ({ volid, takenAt, bytes })),
      kept: kept.map(({ volid }) => volid),
      keepsOnlyDamaged: losesBest(deleted, kept),
    }
  })
  return {
    guests: pruned.filter(({ deleted }) => deleted.length > 0).toSorted((a, b) => a.vmid - b.vmid),
    left: prunable.length - chosen.size,
  }
}

function checksOf({ storage: name }: Input, readings: Readings): RunCheck[] {
  if (!readings.isUsable) return [block('storage', say('backup.inactive', { storage: name }))]
  if (readings.isPruningRefused) return [pruningRefusedCheck(name)]
  const deleted = readings.guests.flatMap((guest) => guest.deleted)
  if (deleted.length === 0) return [block('nothing', say('prune.nothing'))]
  const size = formatDisplaySize(deleted.reduce((sum, { bytes }) => sum + (bytes ?? 0), 0))
  const counts = { count: deleted.length, kept: readings.total - deleted.length }
  return listChecks(
    readings.isDeduplicated
      ? [inform('sum', say('prune.count', counts)), inform('space', say('space.note-pbs'))]
      : inform('sum', say('prune.sum', { ...counts, size })),
    readings.left > 0 && warn('left', say('prune.left', { count: readings.left })),
    readings.guests
      .filter(({ keepsOnlyDamaged }) => keepsOnlyDamaged)
      .map((guest) => block(`damaged-${guest.vmid}`, say('prune.only-damaged', { name: guest.name }))),
    deletionChecks(
      readings.guests.map((guest) => ({
        ...guest,
        timeZone: readings.timeZone ?? null,
        kept: guest.kept.length,
        deleted: guest.deleted.map(({ volid }) => volid),
      })),
      'prune',
    ),
  )
}

export const pruneSteps = ({ node: at, storage: name }: Pick<Input, 'node' | 'storage'>, guest: Pruned): Step[] =>
  guest.deleted.map(({ volid, takenAt }, index) => ({
    id: `delete-${guest.vmid}-${index + 1}`,
    ...deleteBackupStep({ node: at, volid }, { name: guest.name, time: timeParameter(takenAt) }),
    // The user has agreed to lose this backup because others stay.
    async guard(pve) {
      const now = await pve.backup.files({ node: at, storage: name, vmid: guest.vmid })
      const isAsPlanned = guest.kept.every((kept) => now.some((file) => file.volid === kept))
      if (!isAsPlanned) return say('prune.kept-gone', { name: guest.name })
      const listed = (volids: readonly string[]) => now.filter((file) => volids.includes(file.volid))
      return losesBest(listed([volid]), listed(guest.kept)) ? say('prune.only-damaged', { name: guest.name }) : null
    },
  }))

/** A backup that needs another key is worth less than a good one, but can still be restored once that key is found. */
const worthOf = ({ fault }: BackupFile): number => (fault === undefined ? 2 : Number(fault === 'other-key'))

const losesBest = (deleted: readonly BackupFile[], kept: readonly BackupFile[]): boolean =>
  Math.max(0, ...deleted.map(worthOf)) > Math.max(0, ...kept.map(worthOf))
