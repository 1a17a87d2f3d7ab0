import { hash, seededUuid } from '../sim/random.ts'
import { Flock } from '../tasks/flock.ts'
import { TaskInterrupt, type TaskWorker } from '../tasks/task.ts'
import {
  drivesOf,
  isAgentEnabled,
  isRunning,
  lockOf,
  bootDiskBytes,
  nameOf,
  formatPveSize,
  type Guest,
} from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import { addUsedBytes, isFileBased, pathOf, volumesOn, type Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { isStorageFull, lockedErrorMessage, requireDisksExist } from './files.ts'
import { isAgentResponsive, handleGuestExit } from './power.ts'
import { backupLimitOf, backupsToPrune, type RetentionRules } from './retention.ts'
import { clearLock, requireVmResources, setLock } from './start.ts'

export interface BackupOptions {
  readonly vmids: readonly number[]
  readonly storage: Storage
  readonly mode: string
  readonly notes: string | undefined
  readonly command: string
  /** The bandwidth limit in KiB per second. */
  readonly limit?: number | undefined
  /** The archive's file extension for compression: `.zst` or empty. */
  readonly packed?: string
  /** Bytes per second. */
  readonly speed: number
  readonly keep: RetentionRules
  /**
   * Whether older backups are pruned afterwards. If not, the backup fails when the guest has already reached its
   * retention limit.
   */
  readonly remove: boolean
  readonly isProtected?: boolean
}

/** Only one vzdump runs per node; the next waits for this lock (pve-manager: PVE/VZDump.pm). */
const nodeLocks = new WeakMap<Node, Flock>()

const stamp = (world: World): string => new Date(world.now()).toISOString().slice(0, 19).replace('T', ' ')

export async function runBackupTask(
  world: World,
  node: Node,
  worker: TaskWorker,
  options: BackupOptions,
): Promise<void> {
  const lock = nodeLocks.get(node) ?? new Flock()
  nodeLocks.set(node, lock)
  if (!lock.tryTake(worker)) {
    worker.log('INFO: trying to get global lock - waiting...')
    await worker.lock(lock, '/var/run/vzdump.lock', 3 * 3600)
    worker.log('INFO: got global lock')
  } else await worker.lock(lock, '/var/run/vzdump.lock')
  worker.log(`INFO: starting new backup job: vzdump ${options.command}`)
  let failed = 0
  for (const vmid of options.vmids) {
    const guest = world.guests.get(vmid)
    if (!guest) continue
    try {
      refuseStop(world, guest, options)
      await backupGuest(world, guest, worker, options)
    } catch (error) {
      if (error instanceof TaskInterrupt) {
        interrupted(world, guest, worker, error.message)
        throw error
      }
      failed += 1
      const text = error instanceof Error ? error.message : String(error)
      if (text.startsWith('vma_queue_write')) {
        worker.log(`ERROR: ${text}`)
        worker.log('INFO: aborting backup job')
        if (isRunning(guest)) worker.log('INFO: resuming VM again')
      }
      worker.log(`ERROR: Backup of VM ${vmid} failed - ${text}`)
      worker.log(`INFO: Failed at ${stamp(world)}`)
    }
  }
  if (failed > 0) {
    worker.log('INFO: Backup job finished with errors')
    throw new Error('job errors')
  }
  worker.log('INFO: Backup job finished successfully')
}

function interrupted(world: World, guest: Guest, worker: TaskWorker, text: string): void {
  worker.log(`ERROR: ${text}`)
  worker.log('INFO: aborting backup job')
  if (isRunning(guest)) worker.log('INFO: resuming VM again')
  worker.log(`ERROR: Backup of VM ${guest.vmid} failed - ${text}`)
  worker.log(`INFO: Failed at ${stamp(world)}`)
  worker.log(`ERROR: Backup job failed - ${text}`)
}

/** Throws if PVE would refuse to back this guest up in stop mode (pve-manager: PVE/VZDump.pm, exec_backup_task). */
function refuseStop(world: World, guest: Guest, { mode }: BackupOptions): void {
  if (mode === 'stop' && world.haManaged(guest)?.request === 'started')
    throw new Error(
      'Cannot execute a backup with stop mode on a HA managed and enabled Service. Use snapshot mode or disable the Service.',
    )
}

async function backupGuest(world: World, guest: Guest, worker: TaskWorker, options: BackupOptions): Promise<void> {
  const began = world.now()
  const kind = guest.type === 'lxc' ? 'CT' : 'VM'
  worker.log(`INFO: Starting Backup of VM ${guest.vmid} (${guest.type})`)
  worker.log(`INFO: Backup started at ${stamp(world)}`)
  worker.log(`INFO: status = ${isRunning(guest) ? 'running' : 'stopped'}`)
  if (lockOf(guest) !== undefined) throw new Error(lockedErrorMessage(guest))
  requireDisksExist(world, guest)
  if (world.readOnlyStorages.has(options.storage.id))
    throw new Error(`unable to create temporary directory '/mnt/pve/${options.storage.id}/dump/${guest.vmid}.tmp'`)
  const limit = backupLimitOf(options.keep)
  // A protected backup does not count towards the limit.
  if (
    limit > 0 &&
    !options.remove &&
    !options.isProtected &&
    backupsOf(guest, options).filter((backup) => !backup.protected).length >= limit
  )
    throw new Error(
      `There is a max backup limit of ${limit} enforced by the target storage or the vzdump parameters. Either increase the limit or delete old backups.`,
    )
  setLock(world, guest, 'backup')
  try {
    worker.log(`INFO: ${kind} Name: ${nameOf(guest)}`)
    for (const drive of savedDisks(guest))
      worker.log(`INFO: include disk '${drive.key}' '${drive.volid}' ${formatPveSize(drive.size)}`)
    worker.log(`INFO: backup mode: ${isRunning(guest) ? options.mode : 'stop'}`)
    if (options.limit !== undefined) worker.log(`INFO: bandwidth limit: ${options.limit} KiB/s`)
    worker.log('INFO: ionice priority: 7')
    if (guest.snapshots.length > 0) worker.log('INFO: snapshots found (not included into backup)')
    await copy(world, guest, worker, options)
    if (options.remove) removeOld(guest, worker, options)
  } finally {
    // A killed task does not get here, so its lock stays.
    if (lockOf(guest) === 'backup') clearLock(world, guest)
    if (guest.state === 'shutdown') handleGuestExit(world, guest)
  }
  worker.log(`INFO: Finished Backup of VM ${guest.vmid} (${new Date(world.now() - began).toISOString().slice(11, 19)})`)
  worker.log(`INFO: Backup finished at ${stamp(world)}`)
}

const backupsOf = ({ vmid, type, node }: Guest, { storage }: BackupOptions) =>
  volumesOn(storage, node).filter(
    (volume) =>
      volume.content === 'backup' && volume.vmid === vmid && volume.name.includes(type === 'lxc' ? 'lxc' : 'qemu'),
  )

function removeOld(guest: Guest, worker: TaskWorker, options: BackupOptions): void {
  const { storage, keep } = options
  const rules = Object.entries(keep).map(([rule, count]) => `${rule}=${count}`)
  worker.log(`INFO: prune older backups with retention: ${rules.toSorted().join(', ')}`)
  const gone = backupsToPrune(backupsOf(guest, options), keep)
  for (const { name } of gone) worker.log(`INFO: removing backup '${storage.id}:${name}'`)
  storage.volumes = storage.volumes.filter((volume) => !gone.includes(volume))
  for (const { size } of gone) addUsedBytes(storage, guest.node, -size)
  worker.log(`INFO: pruned ${gone.length} backup(s)${gone.length > 0 ? ' not covered by keep-retention policy' : ''}`)
}

async function copy(world: World, guest: Guest, worker: TaskWorker, options: BackupOptions): Promise<void> {
  const { storage } = options
  const started = new Date(world.now()).toISOString()
  const name = `vzdump-${guest.type}-${guest.vmid}-${started.slice(0, 10).replaceAll('-', '_')}-${started.slice(11, 19).replaceAll(':', '_')}`
  const packed = options.packed ?? '.zst'
  const group = guest.type === 'lxc' ? 'ct' : 'vm'
  const format = storage.type === 'pbs' ? `pbs-${group}` : `${guest.type === 'lxc' ? 'tar' : 'vma'}${packed}`
  const file = storage.type === 'pbs' ? `${group}/${guest.vmid}/${started.slice(0, 19)}Z` : `${name}.${format}`
  const key = storage.config['encryption-key']
  worker.log(`INFO: creating vzdump archive '${isFileBased(storage) ? pathOf(storage) : storage.id}/dump/${file}'`)
  const isOff = !isRunning(guest) || options.mode === 'stop'
  // Without a disk to save, PVE packs only the configuration.
  if (guest.type === 'qemu' && isOff && savedDisks(guest).length > 0) await startForBackup(world, guest, worker)
  if (guest.type === 'qemu') freezeText(world, guest, worker)
  if (guest.type === 'qemu') {
    worker.log('INFO: starting backup via QMP command')
    worker.log(`INFO: started backup task '${seededUuid(hash(file))}'`)
    if (isRunning(guest)) worker.log('INFO: resuming VM again')
  }
  const { system } = guest
  const size = Math.max(bootDiskBytes(guest), 64 * 1024 ** 2)
  const seconds = size / options.speed
  for (let second = 3; second < seconds; second += seconds > 180 ? seconds / 60 : 3) {
    await worker.sleep(seconds > 180 ? seconds / 60 : 3)
    worker.log(progress(size, second / seconds, second, options.speed))
    if (isStorageFull(storage, guest.node)) throw new Error('vma_queue_write: write error - No space left on device')
  }
  // The archive's name contains the time in seconds. Timers may fire slightly early, and two archives must not get the
  // same name.
  await worker.sleep(Math.max(1.1, Math.min(3, seconds)))
  worker.log(progress(size, isStorageFull(storage, guest.node) ? 0.9 : 1, Math.ceil(seconds), options.speed))
  if (isStorageFull(storage, guest.node)) throw new Error('vma_queue_write: write error - No space left on device')
  if (guest.type === 'qemu')
    worker.log(`INFO: backup is sparse: ${(size / 2 / 1024 ** 3).toFixed(2)} GiB (50%) total zero data`)
  worker.log(`INFO: transferred ${(size / 1024 ** 3).toFixed(2)} GiB in ${Math.ceil(seconds)} seconds`)
  const archive = Math.floor(size * 0.2)
  worker.log(`INFO: archive file size: ${(archive / 1024 ** 3).toFixed(2)}GB`)
  addUsedBytes(storage, guest.node, archive)
  storage.volumes.push({
    name: `backup/${file}`,
    content: 'backup',
    format,
    size: archive,
    vmid: guest.vmid,
    archived: { ...guest.config },
    system,
    ...(key !== undefined && { encrypted: String(key) }),
    ctime: Math.floor(Date.parse(started) / 1e3),
    ...(options.isProtected && { protected: true }),
    ...(options.notes === undefined ? {} : { notes: fillNotes(options.notes, guest) }),
    ...(storage.shared ? {} : { node: guest.node }),
  })
}

const fillNotes = (template: string, guest: Guest): string =>
  template
    .replaceAll('{{guestname}}', nameOf(guest))
    .replaceAll('{{vmid}}', String(guest.vmid))
    .replaceAll('{{node}}', guest.node)

const progress = (size: number, part: number, seconds: number, speed: number): string =>
  `INFO: ${String(Math.floor(part * 100)).padStart(3)}% (${((size * part) / 1024 ** 3).toFixed(1)} GiB of ${(size / 1024 ** 3).toFixed(1)} GiB) in ${Math.floor(seconds)}s, read: ${(speed / 1024 ** 2).toFixed(1)} MiB/s, write: 98.1 MiB/s`

const savedDisks = ({ config }: Guest) =>
  drivesOf(config).filter(
    (drive) => !drive.cdrom && !drive.key.startsWith('unused') && !/(^|,)backup=0/.test(drive.options),
  )

async function startForBackup(world: World, guest: Guest, worker: TaskWorker): Promise<void> {
  worker.log('INFO: starting kvm to execute backup task')
  try {
    await requireVmResources(world, guest, worker)
  } catch (error) {
    worker.log(`ERROR: ${error instanceof Error ? error.message : String(error)}`)
    worker.log('INFO: aborting backup job')
    worker.log(`ERROR: VM ${guest.vmid} not running`)
    throw error
  }
}

function freezeText(world: World, guest: Guest, worker: TaskWorker): void {
  if (!isRunning(guest)) return
  if (!isAgentEnabled(guest.config)) worker.log('INFO: skipping guest filesystem freeze - disabled in VM options')
  else if (isAgentResponsive(world, guest)) {
    worker.log("INFO: issuing guest-agent 'fs-freeze' command")
    worker.log("INFO: issuing guest-agent 'fs-thaw' command")
  } else
    worker.log(
      world.pve === '8.4'
        ? "INFO: skipping guest-agent 'fs-freeze', agent configured but not running?"
        : 'INFO: skipping guest filesystem freeze - agent configured but not running?',
    )
}
