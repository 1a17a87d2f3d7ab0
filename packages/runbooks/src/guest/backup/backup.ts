import type { RunCheck } from '@steward/contracts'
import {
  backupLimit,
  backupsToPrune,
  isDataDisk,
  localBackupTime,
  parseBackupName,
  parseDisks,
  parseRetentionRules,
  type ConfigValues,
} from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../../acts.ts'
import { formerBackupChecks } from '../../backup-job/preview.ts'
import { unmountableSnapshots } from '../../backup-job/subvolumes.ts'
import { block, defineRunbook, inform, listChecks, ok, warn, advise } from '../../define-runbook.ts'
import { takesSpace } from '../../effect.ts'
import { choice, guest, storage, toggle } from '../../form/fields.ts'
import { bestStorage } from '../../form/suggest.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, LiveTask, StorageNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { isExcludedFromBackup } from '../../shared/guest/drive-line.ts'
import { stopTaskAct } from '../../shared/stop-task.ts'
import { optionWords } from '../../shell-words.ts'
import type { WithOptional } from '../../stored-readings.ts'
import { type Json } from '../../text.ts'
import { deviceProblemChecks, type DeviceProblem } from '../../shared/guest/network-devices.ts'
import { editableGuestChecks, qemuRespondsChecks } from '../../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { readSnapshotObstacles } from '../snapshot/snapshot-storages.ts'
import { diskStoragesOf } from './backup-contents.ts'
import { readBackupProblems } from './backup-start.ts'
import { excludedDiskChecks, excludedDisksIn } from '../../shared/guest/excluded-volumes.ts'

const Input = z.object({
  vmid: guest(),
  storage: storage({
    fits: (row, about) => row.node === about.guest?.node && row.content.includes('backup'),
    needsConfig: true,
    suggest: (about) => bestStorage(about, about.guest?.node ?? '', 'backup', diskStoragesOf(about.config ?? {})),
    remark: (name, { config }) =>
      diskStoragesOf(config ?? {}).includes(name) ? say('backup.same-storage', { storage: name }) : null,
  }),
  mode: choice(
    [
      { value: 'snapshot', label: 'backup.mode-snapshot', help: 'backup.mode-snapshot-why' },
      { value: 'suspend', label: 'backup.mode-suspend', help: 'backup.mode-suspend-why' },
      { value: 'stop', label: 'backup.mode-stop', help: 'backup.mode-stop-why' },
    ],
    { label: 'backup.mode' },
  ).default('snapshot'),
  prune: toggle({ label: 'backup.prune', help: 'backup.prune-why' }).default(false),
})
type Retention = {
  /** Those of the deleted backups that belong to a former guest with this VMID. */
  former?: string[]
  most: number
  count: number
  deletes: readonly string[]
  /** The space that the last backup took; not known on a Backup Server. */
  lastBytes: number | null
  /**
   * PVE would have to prune, but the Backup Server refuses that, and the task would fail after the backup. `skipped`:
   * the user may override the storage's rules for this backup.
   */
  refusedPruning?: 'skipped' | 'fails'
  /**
   * The storage is at its limit, and the user has not asked for pruning. `forbidden`: the user may not override its
   * rules, so PVE would delete a backup.
   */
  overLimit?: 'allowed' | 'forbidden'
  timeZone?: string | null
}
type Readings = GuestReadings & {
  storage: StorageNow | null
  running: LiveTask | null
  refused: readonly string[]
  gone: DeviceProblem[]
  /** Disks that are excluded, and bind mounts. */
  leftOut: readonly string[]
  bound: readonly string[]
  /** Detached disks, which no backup holds. */
  unused?: readonly string[]
  /** PVE uses suspend mode instead of the requested snapshot mode. */
  suspends: boolean | null
  /** The storage also holds the guest's disks. */
  isSame: boolean | null
  /**
   * How many backups the storage keeps of each guest, and how many exist. `most` 0: no limit.
   */
  kept: Retention | null
}

const unread = {
  refused: [],
  gone: [],
  leftOut: [],
  bound: [],
  suspends: null,
  isSame: null,
  kept: null,
} satisfies Partial<Readings>

/** Makes a backup now. PVE makes one at a time on each node; further ones wait inside PVE. */
export const guestBackup = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-backup',
  traits: {
    // Backups on one node wait for each other's lock, also across different users (PVE/VZDump.pm getlock).
    oneAtATime: 'node',
    batchTitle: ({ length: count }) => say('many.title-backup', { count }),
  },
  changes: ['backups'],
  input: Input,
  form: { title: 'backup.title' },
  async read({ vmid, storage, mode, prune }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest) return { ...readings, ...unread, storage: null, running: null }
    const running = (await pve.node.activeTasks(guest.node)).find((task) => task.type === 'vzdump')
    const storages = await pve.storage.on(guest.node)
    const listed = storages.find((candidate) => candidate.storage === storage)
    const error = listed?.active ? await pve.safety.storageError({ node: guest.node, storage }) : null
    const found = listed && { ...listed, active: listed.active && error === null }
    const { values } = await pve.guest.config(guest)
    const own = diskStoragesOf(values)
    const used = guest.kind === 'lxc' ? own : []
    const suspends = mode === 'snapshot' && (await fallsBackToSuspend(guest, values, pve))
    const isReady = found?.active === true && found.content.includes('backup')
    return {
      ...readings,
      kept: isReady ? await readKept(guest, { storage, prune }, pve) : null,
      storage: found ? { ...found, content: [...found.content] } : null,
      running: running ?? null,
      isSame: own.includes(storage),
      ...excludedDisksIn(guest, values),
      unused: parseDisks(values).flatMap(({ key, role }) => (role === 'unused' ? key : [])),
      suspends,
      gone: [
        ...(await readBackupProblems(guest, mode, pve)),
        ...(mode === 'snapshot' && !suspends ? unmountableSnapshots(guest, values, pve) : []),
      ],
      // PVE mounts all volumes as for a start, including those that the backup leaves out.
      refused: used.filter((id) =>
        storages.some((candidate) => candidate.storage === id && !candidate.content.includes('rootdir')),
      ),
    }
  },
  stored: {
    version: 2,
    upgrade: (
      old: Omit<WithOptional<Readings, keyof typeof unread>, 'kept'> & { kept?: WithOptional<Retention, 'lastBytes'> },
    ) => ({ ...unread, ...old, kept: old.kept ? { lastBytes: null, ...old.kept } : null }),
  },
  title: ({ vmid }, { guest }) => say('backup.title', guestTitleParams(vmid, guest)),
  checks: (input, readings) =>
    listChecks(
      editableGuestChecks(readings),
      qemuRespondsChecks(readings),
      backupStorageChecks(input.storage, readings),
      readings.refused.length > 0 && block('disks', say('backup.refused', { storages: readings.refused.join(', ') })),
      deviceProblemChecks(readings.gone),
      excludedDiskChecks(readings),
      readings.unused?.[0] !== undefined &&
        advise('unused', say('backup.left-out-unused', { disks: readings.unused.join(', ') })),
      readings.isSame && warn('same', say('backup.same-storage', { storage: input.storage })),
      keptChecks(input.storage, readings),
      readings.guest && formerBackupChecks({ ...readings.guest, ...readings.kept }),
      modeChecks(input.mode, readings),
      readings.suspends && warn('suspend', say('backup.suspends')),
    ),
  steps: ({ vmid, storage, mode }, readings) => {
    const { node } = requireGuest(readings)
    const { kept } = readings
    // By default PVE deletes older backups by the storage's rules, even if there is space for another one.
    const isFull = kept !== null && isAtLimit(kept)
    const keep =
      kept?.refusedPruning === 'skipped' || kept?.overLimit === 'allowed'
        ? { remove: '0', 'prune-backups': 'keep-all=1' }
        : kept === null || isFull
          ? {}
          : { remove: '0' }
    return [
      {
        id: 'backup',
        title: say('backup.step'),
        act: backupAct({ vmid, node }, { storage, mode, compress: 'zstd', ...keep }),
        ...newBackupVerification({ vmid, node, storage }),
        deletes: kept?.deletes ?? [],
        stopTask: (upid) => stopTaskAct(node, upid),
        undo: 'nothing-to-undo',
      },
    ]
  },
  effects: ({ storage, mode }, readings) => {
    const guest = requireGuest(readings)
    const stops = mode === 'stop' && guest.status === 'running'
    return [
      takesSpace({ node: guest.node, storage }, 'backup', readings.kept?.lastBytes ?? null),
      ...(stops ? [{ kind: 'stops-guest', node: guest.node, guest, after: 'restarts' } as const] : []),
    ]
  },
  impact: ({ mode }, { guest, kept, suspends }) => ({
    downtime:
      guest?.status !== 'running' || (mode === 'snapshot' && !suspends)
        ? 'none'
        : mode === 'stop'
          ? 'restart'
          : 'maybe',
    data: kept && kept.deletes.length > 0 ? 'old-backups' : 'none',
    says: say('backup.costs'),
  }),
  permissions: [
    { privilege: 'VM.Backup', on: guestAclPath },
    { privilege: 'Datastore.AllocateSpace', on: ({ storage }) => `/storage/${storage}` },
  ],
})

export function backupStorageChecks(
  name: string,
  { storage, running }: Pick<Readings, 'storage' | 'running'>,
): RunCheck[] {
  if (!storage) return [block('storage', say('backup.no-storage', { storage: name }))]
  if (!storage.content.includes('backup')) return [block('storage', say('backup.no-content', { storage: name }))]
  return listChecks(
    storage.active
      ? ok('storage', say('backup.storage', { storage: name }))
      : block('storage', say('backup.inactive', { storage: name })),
    running && warn('running', say('backup.waits', { user: running.user })),
  )
}

/** vzdump asks only about the volumes that it saves (pve-container: src/PVE/VZDump/LXC.pm, prepare). */
export async function fallsBackToSuspend(guest: GuestNow, values: ConfigValues, pve: PveReader): Promise<boolean> {
  if (guest.kind !== 'lxc' || guest.status !== 'running') return false
  const saved = parseDisks(values).filter((disk) => isDataDisk(disk) && !isExcludedFromBackup('lxc')(disk))
  const { unable } = await readSnapshotObstacles(guest, saved, pve)
  return unable.length > 0
}

async function readKept(
  { vmid, node, kind }: GuestNow,
  { storage, prune }: { storage: string; prune: boolean },
  pve: PveReader,
): Promise<Retention> {
  const [rules, files] = await Promise.all([
    pve
      .get('/nodes/{node}/vzdump/defaults', { node, storage })
      .then((job) => parseRetentionRules(job['prune-backups'])),
    pve.storage.files({ node, storage, content: 'backup' }),
  ])
  const own = files.filter((file) => file.vmid === vmid && (parseBackupName(file.volid)?.kind ?? kind) === kind)
  const [most, count] = [backupLimit(rules), own.filter((file) => !file.protected).length]
  // A Backup Server's retention does not count unfinished backups.
  const finished = own.filter(({ fault }) => fault !== 'unfinished')
  const newest = finished.filter(({ former }) => !former).toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))[0]
  const timeZone = pve.backup.timeZone(node)
  const isFull = isAtLimit({ most, count })
  const isRefused = isFull && (await pve.backup.refusesPruning({ node, storage, vmid }))
  const pruned = isFull && !isRefused ? backupsToPrune(rules, finished, pve.now(), timeZone) : []
  const deletes = prune ? pruned : []
  // pve-manager: PVE/API2/VZDump.pm, assert_param_permission_vzdump
  const mayOverride = pve.may(`/storage/${storage}`, 'Datastore.Allocate')
  const isOverLimit = !prune && (mayOverride ? isFull && !isRefused : pruned.length > 0)
  const former = deletes.filter((volid) => own.some((file) => file.volid === volid && file.former))
  return {
    timeZone,
    most,
    count,
    lastBytes:
      pve.storage.kind(node, storage) === 'pbs' ? null : (newest?.bytes ?? (await pve.backup.lastArchiveBytes(vmid))),
    deletes,
    ...(isRefused && { refusedPruning: mayOverride ? 'skipped' : 'fails' }),
    ...(isOverLimit && { overLimit: mayOverride ? 'allowed' : 'forbidden' }),
    ...(former.length > 0 && { former }),
  }
}

/** At the limit, PVE only makes another backup if it may delete an older one. */
const isAtLimit = ({ most, count }: { most: number; count: number }): boolean => most > 0 && count >= most

const dayOf = (volid: string, timeZone?: string | null): string =>
  new Date(localBackupTime(volid, timeZone) * 1000).toISOString().slice(0, 19).replace('T', ' ')

function keptChecks(storage: string, { kept }: Readings): RunCheck[] {
  if (!kept || kept.most === 0) return []
  const { most, count, deletes, refusedPruning, overLimit } = kept
  if (overLimit === 'allowed') return [inform('kept', say('backup.over-limit', { storage, most }))]
  if (overLimit === 'forbidden') return [block('kept', say('backup.at-limit', { storage, most }))]
  if (refusedPruning === 'skipped') return [inform('kept', say('backup.pruning-skipped', { storage }))]
  if (refusedPruning === 'fails') return [warn('kept', say('backup.pruning-fails', { storage }))]
  if (!isAtLimit(kept)) return [ok('kept', say('backup.room', { storage, count, most }))]
  return deletes.length === 0
    ? [ok('kept', say('backup.none-deleted', { storage, most }))]
    : [
        warn(
          'kept',
          say('backup.deletes', {
            storage,
            most,
            count: deletes.length,
            days: deletes.map((volid) => dayOf(volid, kept.timeZone)).join(', '),
          }),
        ),
      ]
}

/**
 * PVE refuses stop mode for a guest that HA keeps running (pve-manager: PVE/VZDump.pm), but not if its requested state
 * is stopped.
 */
function modeChecks(mode: string, { guest }: Readings): RunCheck[] {
  return mode === 'stop' && guest?.ha.managed && guest.ha.state !== 'stopped'
    ? [block('mode', say('backup.no-stop-ha'))]
    : []
}

export const backupAct = (
  { vmid, node }: Pick<GuestNow, 'vmid' | 'node'>,
  options: Readonly<Record<string, string>>,
): PveAct =>
  pveAct('POST /nodes/{node}/vzdump', {
    path: { node },
    parameters: { vmid, ...options },
    shell: ['vzdump', String(vmid), ...optionWords(options)],
    task: { types: ['vzdump'], id: String(vmid) },
  })

/**
 * The step members that verify a new backup: one on this storage that did not exist before. A storage that cannot be
 * listed proves nothing.
 */
export function newBackupVerification({ vmid, node, storage }: { vmid: number; node: string; storage: string }) {
  const list = async (pve: PveReader) =>
    (await pve.storage.files({ node, storage, content: 'backup' })).filter((file) => file.vmid === vmid)
  return {
    // A job may make another backup meanwhile, which would be mistaken for this one.
    provenByTask: true as const,
    capture: async (pve: PveReader): Promise<Json> => (await list(pve)).map(({ volid }) => volid),
    verify: async (pve: PveReader, before: Json) => {
      const old: readonly unknown[] = Array.isArray(before) ? before : []
      return (await list(pve)).some(({ volid, fault }) => !fault && !old.includes(volid))
        ? null
        : say('backup.not-there', { storage })
    },
  }
}

export async function newestBackup(pve: PveReader, place: { vmid: number; node: string; storage: string }) {
  const files = await pve.storage.files({ node: place.node, storage: place.storage, content: 'backup' })
  const own = files.filter(({ vmid, fault }) => vmid === place.vmid && fault !== 'unfinished')
  return own.toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))[0]?.volid ?? null
}
