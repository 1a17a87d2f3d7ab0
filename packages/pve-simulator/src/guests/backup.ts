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
import {
  accountNameOf,
  isInNamespace,
  isOwnedByOther,
  namespaceOf,
  pruningError,
  writingError,
} from '../world/backup-server.ts'
import type { Node } from '../world/node.ts'
import { addUsedBytes, isFileBased, pathOf, volumesOn, type Storage, type Volume } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { hasTypeOf } from './backup-config.ts'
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

/** The shares of a guest's disks that a first backup takes, and that change until the next. */
const compressedShare = 0.2
const changedShare = 0.01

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
    await (options.storage.type === 'pbs' ? sendToServer : writeArchive)(world, guest, worker, options)
    if (options.remove) removeOld(guest, worker, options)
  } finally {
    // A killed task does not get here, so its lock stays.
    if (lockOf(guest) === 'backup') clearLock(world, guest)
    if (guest.state === 'shutdown') handleGuestExit(world, guest)
  }
  worker.log(`INFO: Finished Backup of VM ${guest.vmid} (${new Date(world.now() - began).toISOString().slice(11, 19)})`)
  worker.log(`INFO: Backup finished at ${stamp(world)}`)
}

const isBackupOf = (guest: Guest, volume: Volume): boolean =>
  volume.content === 'backup' && volume.vmid === guest.vmid && hasTypeOf(guest, volume)

const backupsOf = (guest: Guest, { storage }: BackupOptions) =>
  volumesOn(storage, guest.node).filter((volume) => isBackupOf(guest, volume))

function removeOld(guest: Guest, worker: TaskWorker, options: BackupOptions): void {
  const { storage, keep } = options
  const rules = Object.entries(keep).map(([rule, count]) => `${rule}=${count}`)
  worker.log(`INFO: prune older backups with retention: ${rules.toSorted().join(', ')}`)
  const refusal = pruningError(storage)
  if (refusal) {
    worker.log(`ERROR: prune '${groupOf(guest)}': proxmox-backup-client failed: Error: ${refusal}`)
    throw new Error('error pruning backups - check log')
  }
  const gone = backupsToPrune(backupsOf(guest, options), keep)
  for (const { name } of gone) worker.log(`INFO: removing backup '${storage.id}:${name}'`)
  storage.volumes = storage.volumes.filter((volume) => !gone.includes(volume))
  for (const { size } of storage.type === 'pbs' ? [] : gone) addUsedBytes(storage, guest.node, -size)
  worker.log(`INFO: pruned ${gone.length} backup(s)${gone.length > 0 ? ' not covered by keep-retention policy' : ''}`)
}

const groupOf = ({ type, vmid }: Guest): string => `${type === 'lxc' ? 'ct' : 'vm'}/${vmid}`

async function writeArchive(world: World, guest: Guest, worker: TaskWorker, options: BackupOptions): Promise<void> {
  const { storage } = options
  const time = new Date(world.now()).toISOString().slice(0, 19).replaceAll(/[-:]/g, '_').replace('T', '-')
  const format = `${guest.type === 'lxc' ? 'tar' : 'vma'}${options.packed ?? '.zst'}`
  const file = `vzdump-${guest.type}-${guest.vmid}-${time}.${format}`
  const volume = { name: `backup/${file}`, content: 'backup', format, vmid: guest.vmid, ctime: world.seconds() }
  worker.log(`INFO: creating vzdump archive '${isFileBased(storage) ? pathOf(storage) : storage.id}/dump/${file}'`)
  const size = Math.floor((await copy(world, guest, worker, { ...options, file })) * compressedShare)
  worker.log(`INFO: archive file size: ${(size / 1024 ** 3).toFixed(2)}GB`)
  addUsedBytes(storage, guest.node, size)
  storage.volumes.push({ ...volume, size, ...contentsOf(guest, options), ...(!storage.shared && { node: guest.node }) })
}

/** The backup is listed from its start, and with the size of the disks, although only new blocks take space. */
async function sendToServer(world: World, guest: Guest, worker: TaskWorker, options: BackupOptions): Promise<void> {
  const { storage } = options
  const file = `${groupOf(guest)}/${new Date(world.now()).toISOString().slice(0, 19)}Z`
  worker.log(`INFO: creating Proxmox Backup Server archive '${file}'`)
  const earlier = storage.volumes.filter((volume) => isBackupOf(guest, volume) && isInNamespace(storage, volume))
  const refusal = writingError(storage, earlier.find((volume) => isOwnedByOther(storage, volume))?.owner)
  if (refusal) failInClient(worker, refusal)
  const unfinished: Volume = {
    name: `backup/${file}`,
    content: 'backup',
    format: `pbs-${file.slice(0, 2)}`,
    size: 1,
    vmid: guest.vmid,
    ctime: world.seconds(),
    owner: accountNameOf(storage),
    namespace: namespaceOf(storage),
  }
  storage.volumes.push(unfinished)
  const size = await copy(world, guest, worker, { ...options, file }).finally(() => {
    // Only a server that has gone down cannot clean up.
    if (!storage.offlineOn.has(guest.node))
      storage.volumes = storage.volumes.filter(({ name }) => name !== unfinished.name)
  })
  const key = storage.config['encryption-key']
  addUsedBytes(storage, guest.node, Math.floor(size * (earlier.length > 0 ? changedShare : compressedShare)))
  storage.volumes.push({
    ...unfinished,
    size,
    ...contentsOf(guest, options),
    ...(key !== undefined && { encrypted: String(key) }),
  })
}

function requireConnection({ node }: Guest, worker: TaskWorker, { type, offlineOn }: Storage): void {
  if (type !== 'pbs' || !offlineOn.has(node)) return
  worker.log('INFO: HTTP/2.0 connection failed')
  failInClient(worker, 'connection reset')
}

function failInClient(worker: TaskWorker, reason: string): never {
  worker.log(`INFO: Error: ${reason}`)
  throw new Error("command '/usr/bin/proxmox-backup-client backup' failed: exit code 255")
}

const contentsOf = (guest: Guest, { isProtected, notes }: BackupOptions) => ({
  archived: { ...guest.config },
  system: guest.system,
  ...(isProtected && { protected: true }),
  ...(notes !== undefined && { notes: fillNotes(notes, guest) }),
})

/** Returns the bytes that were read. */
async function copy(
  world: World,
  guest: Guest,
  worker: TaskWorker,
  options: BackupOptions & { file: string },
): Promise<number> {
  const { storage, file } = options
  const isOff = !isRunning(guest) || options.mode === 'stop'
  // Without a disk to save, PVE packs only the configuration.
  if (guest.type === 'qemu' && isOff && savedDisks(guest).length > 0) await startForBackup(world, guest, worker)
  if (guest.type === 'qemu') freezeText(world, guest, worker)
  if (guest.type === 'qemu') {
    worker.log('INFO: starting backup via QMP command')
    worker.log(`INFO: started backup task '${seededUuid(hash(file))}'`)
    if (isRunning(guest)) worker.log('INFO: resuming VM again')
  }
  const size = Math.max(bootDiskBytes(guest), 64 * 1024 ** 2)
  const seconds = size / options.speed
  for (let second = 3; second < seconds; second += seconds > 180 ? seconds / 60 : 3) {
    await worker.sleep(seconds > 180 ? seconds / 60 : 3)
    worker.log(progress(size, second / seconds, second, options.speed))
    requireConnection(guest, worker, storage)
    if (isStorageFull(storage, guest.node)) throw new Error('vma_queue_write: write error - No space left on device')
  }
  // The archive's name contains the time in seconds. Timers may fire slightly early, and two archives must not get the
  // same name.
  await worker.sleep(Math.max(1.1, Math.min(3, seconds)))
  worker.log(progress(size, isStorageFull(storage, guest.node) ? 0.9 : 1, Math.ceil(seconds), options.speed))
  if (isStorageFull(storage, guest.node)) throw new Error('vma_queue_write: write error - No space left on device')
  requireConnection(guest, worker, storage)
  if (guest.type === 'qemu')
    worker.log(`INFO: backup is sparse: ${(size / 2 / 1024 ** 3).toFixed(2)} GiB (50%) total zero data`)
  worker.log(`INFO: transferred ${(size / 1024 ** 3).toFixed(2)} GiB in ${Math.ceil(seconds)} seconds`)
  return size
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
