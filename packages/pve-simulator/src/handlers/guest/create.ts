import {
  requireBridgeAccess,
  requireContainerConfigPrivileges,
  requireDeviceAccess,
  requireVmConfigPrivileges,
  requireGuestPrivileges,
  requireVolumeAccess,
} from '../../access/guest-permissions.ts'
import { configInBackup, failedRestoreCommand, pinBackupConfigs, whyUnopenable } from '../../guests/backup-config.ts'
import { sourceImageHasAgent, allocateDrives, checkDrives, driveKeyPattern } from '../../guests/drives.ts'
import { requireUnlocked, requireWritableConfig, takeFlock } from '../../guests/files.ts'
import { whyGuestIdIsRefused } from '../../guests/guest-ids.ts'
import { withGeneratedMacs, withNewIdentity } from '../../guests/macs.ts'
import { registrationAfterRestore } from '../../guests/restore-uid.ts'
import { startGuest } from '../../guests/start.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { badParamsError, permissionError, serverError, noQuorumError } from '../../protocol/errors.ts'
import { hash, seededUuid } from '../../sim/random.ts'
import type { TaskWorker } from '../../tasks/task.ts'
import { withRegistration } from '../../world/guest-uid.ts'
import { isCloudInitVolume, drivesOf, isRunning, makeGuest, type Config, type Guest } from '../../world/guest.ts'
import { isSince } from '../../world/pve-versions.ts'
import { addUsedBytes, isOnNode, pathOf, volumesOn, allowsContent } from '../../world/storage.ts'
import type { World } from '../../world/world.ts'
import { removeFromHaRules } from '../ha-resources.ts'
import { configOf } from './config-qemu.ts'
import { checkContainerNetworkCards } from './lxc.ts'
import { rejectRootOnlyParams } from './power-qemu.ts'

const notStored = new Set([
  'allow-identity-mismatch',
  'archive',
  'force',
  'live-restore',
  'pool',
  'start',
  'storage',
  'unique',
  'bwlimit',
  'ostemplate',
  'password',
  'ssh-public-keys',
  'restore',
  'ignore-unpack-errors',
  'ha-managed',
])

function create(call: ApiCall, type: Guest['type']): string {
  const { world, vmid } = call
  const kind = type === 'lxc' ? 'CT' : 'VM'
  const pool = call.text('pool')
  const mayAllocate =
    call.may(`/vms/${vmid}`, 'VM.Allocate') || (pool !== undefined && call.may(`/pool/${pool}`, 'VM.Allocate'))
  if (!mayAllocate) throw permissionError()
  // The requested pool does not count here (pve-guest-common: src/PVE/GuestHelpers.pm, assert_tag_permissions).
  if (type === 'lxc' && call.params.tags !== undefined) call.need(`/vms/${vmid}`, 'VM.Config.Options')
  const config = Object.fromEntries(Object.entries(configOf(call)).filter(([key]) => !notStored.has(key)))
  needSources(call)
  const unprivileged = call.params.unprivileged === undefined || call.flag('unprivileged')
  if (type === 'lxc') {
    checkContainerNetworkCards(config)
    requireContainerConfigPrivileges(call, config, [], { unprivileged })
  }
  // PVE checks only the storages of a new VM's drives.
  else
    requireVmConfigPrivileges(
      call,
      Object.fromEntries(Object.entries(config).filter(([key]) => !driveKeyPattern.test(key))),
    )
  checkDrives(call, config)
  if (type === 'lxc') needRootStorage(call, config)
  const isPrivileged = type === 'lxc' && call.params.unprivileged !== undefined && !call.flag('unprivileged')
  if (isPrivileged && !call.flag('restore')) call.need('/', 'Sys.Modify')
  // PVE stores this option only if it is on (pve-container: src/PVE/API2/LXC.pm, create_vm).
  if (isPrivileged) delete config.unprivileged
  if (!world.isWritable(call.node)) throw noQuorumError()
  const there = world.guests.get(vmid)
  if (there && !call.flag('force')) {
    if (isSince('9.3', world))
      throw serverError(`${there.type === 'lxc' ? 'CT' : 'VM'} ${vmid} already exists on node '${there.node}'`)
    const text = `${kind} ${vmid} already exists on node '${there.node}'`
    throw serverError(type === 'lxc' ? text : `unable to create VM ${vmid} - ${text}`)
  }
  const refusal = there ? undefined : whyGuestIdIsRefused(world, vmid)
  if (refusal !== undefined) throw serverError(`unable to create ${kind} ${vmid} - ${refusal}`)
  if (pool !== undefined && !world.access.pools.has(pool)) throw serverError(`no such pool '${pool}'`)
  if (there && isRunning(there)) throw serverError(`unable to restore ${kind} ${vmid} - vm is running`)
  if (there && String(there.config.protection ?? 0) === '1')
    throw serverError(`unable to restore ${kind} ${vmid} - can't remove ${kind} ${vmid} - protection mode enabled`)
  const body = (worker: TaskWorker): Promise<void> => createBody(call, type, config, worker)
  const restores = call.params.archive !== undefined || call.flag('restore')
  const names =
    type === 'lxc' ? { create: 'vzcreate', restore: 'vzrestore' } : { create: 'qmcreate', restore: 'qmrestore' }
  return world.tasks.start(
    { node: call.node.name, type: restores ? names.restore : names.create, id: String(vmid), authid: call.authid },
    body,
  )
}

/**
 * Without `rootfs`, the root disk of a new or restored container is on `storage`, or else on `local` (pve-container:
 * src/PVE/API2/LXC.pm).
 */
function needRootStorage(call: ApiCall, { rootfs }: Config): void {
  if (rootfs !== undefined) return
  const storage = call.world.storage(call.text('storage') ?? 'local')
  if (!isOnNode(storage, call.node.name))
    throw serverError(`storage '${storage.id}' is not available on node '${call.node.name}'`)
  if (!allowsContent(storage, 'rootdir'))
    throw badParamsError({ storage: `storage '${storage.id}' does not support container directories` })
  if (!call.may(`/storage/${storage.id}`, 'Datastore.AllocateSpace'))
    call.need(`/storage/${storage.id}`, 'Datastore.AllocateSpace')
}

/**
 * Checks the permissions for the source, the target and the actions that follow immediately (qemu-server:
 * src/PVE/API2/Qemu.pm, create_vm; pve-container: src/PVE/API2/LXC.pm, create_vm).
 */
function needSources(call: ApiCall): void {
  const storage = call.text('storage')
  if (storage !== undefined) call.need(`/storage/${storage}`, 'Datastore.AllocateSpace')
  if (call.flag('ha-managed')) call.need('/', 'Sys.Console')
  if (call.flag('start')) requireGuestPrivileges(call, 'VM.PowerMgmt')
  for (const source of [call.text('archive'), call.text('ostemplate')])
    if (source !== undefined) requireVolumeAccess(call, source)
}

async function createBody(call: ApiCall, type: Guest['type'], config: Config, worker: TaskWorker): Promise<void> {
  const { world, node, vmid } = call
  const kind = type === 'lxc' ? 'CT' : 'VM'
  const backup = backupOf(call)
  const source = archiveStorageOf(call)
  // PVE reads the configuration first, so a guest that is to be replaced survives this.
  const refusal = backup && source && whyUnopenable(source, backup)
  if (refusal) {
    worker.log(`Error: ${refusal}`)
    throw new Error(`unable to restore ${kind} ${vmid} - ${failedRestoreCommand(source, backup, 'pct.conf -')}`)
  }
  // The backup may belong to the guest that is being replaced.
  const saved = backup && configInBackup(world, backup)
  const held = saved && allowedOf(call, { saved: type === 'qemu' ? withoutHostDisks(saved) : saved, config }, worker)
  const registration = registrationAfterRestore(call, kind, saved)
  const guest = makeGuest({ vmid, type, node: node.name, run: 'stopped', age: 0 }, world.now())
  // Its disk has never booted.
  guest.files.clear()
  // Containers have a time of creation since they have a uid.
  const created = registration && !backup && { meta: `ctime=${world.seconds()}` }
  guest.config = withRegistration(
    { ...created, ...base(vmid, type, world.seconds()), ...withGeneratedMacs(config, vmid) },
    registration,
  )
  guest.config.lock = 'create'
  // A backup that a scenario describes holds what is in its guest now.
  guest.system = backup?.system ?? world.guests.get(backup?.vmid ?? 0)?.system ?? guest.system
  const lines = Object.values(config).join('\n')
  const awaitsInstallation = !backup && lines.includes(':iso/') && !lines.includes('import-from=')
  if (awaitsInstallation || sourceImageHasAgent(call, config) === false) guest.agent = 'dead'
  requireWritableConfig(world, guest)
  pinBackupConfigs(world, vmid)
  world.guests.set(vmid, guest)
  world.touch()
  try {
    needMedia(call, config)
    await unpack(call, worker)
    if (backup && source?.type === 'pbs' && source.offlineOn.has(node.name)) {
      worker.log('HTTP/2.0 connection failed')
      worker.log('Error: error extracting archive - failed to copy file contents: bytes remaining on stream')
      throw new Error(failedRestoreCommand(source, backup, 'root.pxar'))
    }
    if (backup?.damaged) failToUnpack(type, worker)
    const { lock: _lock, ...own } = guest.config
    const drives = { ...own, ...archivedConfig(call, type, { config, held }), ...withGeneratedMacs(config, vmid) }
    guest.config = {
      ...allocateDrives(call, { ...guest, config: {} }, withRegistration(drives, registration), (line) =>
        worker.log(line),
      ),
      lock: 'create',
    }
    enrolKeys(call, guest.config)
    await worker.sleep(1)
  } catch (error) {
    // PVE leaves an empty VM, which is not in the pool (seen on 9.2).
    if (type === 'qemu' && backup?.damaged) guest.config = withRegistration({ memory: 128 }, registration)
    else world.guests.delete(vmid)
    world.touch()
    const text = error instanceof Error ? error.message : String(error)
    if (type === 'lxc') worker.log(text)
    throw new Error(`unable to create ${kind} ${vmid} - ${text}`)
  }
  delete guest.config.lock
  if (guest.config.tags === '') delete guest.config.tags
  const pool = call.text('pool')
  if (pool !== undefined) world.access.pools.get(pool)?.guests.add(vmid)
  world.access.changed()
  world.touch()
  if (call.flag('start'))
    world.tasks.start(
      { node: node.name, type: type === 'lxc' ? 'vzstart' : 'qmstart', id: String(vmid), authid: call.authid },
      (starter) => startGuest(world, guest, starter),
    )
}

/**
 * If enrolling EFI keys fails, PVE removes the guest but leaves its EFI disk on the storage (seen with qemu-server
 * 9.2.6).
 */
function enrolKeys({ node, world, vmid }: ApiCall, { efidisk0 }: Config): void {
  if (!node.lacksFirmwareTool || !String(efidisk0 ?? '').includes('pre-enrolled-keys=1')) return
  const [volid = ''] = String(efidisk0).split(',')
  const storage = world.storage(volid.split(':')[0] ?? '')
  storage.volumes.push({
    name: volid.slice(storage.id.length + 1),
    content: 'images',
    format: 'raw',
    size: 528 * 1024,
    vmid,
    ctime: world.seconds(),
  })
  throw new Error('unable to find command virt-fw-vars')
}

function base(vmid: number, type: Guest['type'], seconds: number): Config {
  const seed = hash(`${vmid} ${seconds}`)
  if (type === 'lxc') return { arch: 'amd64', ostype: 'debian', memory: 512, swap: 512, hostname: `CT${vmid}` }
  return {
    smbios1: `uuid=${seededUuid(seed)}`,
    vmgenid: seededUuid(seed + 1),
    meta: `creation-qemu=10.0.13,ctime=${seconds}`,
  }
}

function needMedia(call: ApiCall, config: Config): void {
  const requested = [
    call.text('ostemplate'),
    call.text('archive'),
    ...drivesOf(config)
      .filter((drive) => drive.cdrom)
      .map((drive) => drive.volid),
  ]
  for (const volid of requested) {
    if (volid === undefined || volid === 'none' || isCloudInitVolume(volid) || !volid.includes(':')) continue
    const storage = call.world.storages.get(volid.split(':')[0] ?? '')
    if (!storage || volumesOn(storage, call.node.name).every((volume) => `${storage.id}:${volume.name}` !== volid))
      throw new Error(`volume '${volid}' does not exist`)
  }
}

function backupOf(call: ApiCall) {
  const archive = call.text('archive') ?? (call.flag('restore') ? call.text('ostemplate') : undefined)
  const [storage = '', name] = archive?.split(/:(.*)/) ?? []
  if (call.world.storages.get(storage)?.disabled) throw serverError(`storage '${storage}' is disabled`)
  return call.world.storages.get(storage)?.volumes.find((volume) => volume.name === name)
}

const archiveStorageOf = (call: ApiCall) =>
  call.world.storages.get((call.text('archive') ?? call.text('ostemplate'))?.split(':')[0] ?? '')

/**
 * On restore, PVE comments out disks that are host devices or files (qemu-server: src/PVE/QemuServer.pm,
 * restore_update_config_line).
 */
const withoutHostDisks = (saved: Config): Config =>
  Object.fromEntries(Object.entries(saved).filter(([, line]) => !/^\/dev\/.*\bbackup=0/.test(String(line))))

/**
 * Devices and raw LXC lines in a backup are only restored for root@pam. The request's settings replace the backup's
 * before permissions are checked (seen on 9.2).
 */
function allowedOf(call: ApiCall, { saved, config }: { saved: Config; config: Config }, worker: TaskWorker): Config {
  if (call.authid === 'root@pam') return saved
  for (const [key, value] of Object.entries({ ...saved, ...config })) {
    if (/^(?:usb|hostpci)\d+$/.test(key)) requireDeviceAccess(call, key, String(value))
    if (/^net\d+$/.test(key)) requireBridgeAccess(call, String(value))
  }
  const { lxc, ...others } = saved
  if (lxc !== undefined) worker.warn('skipping custom lxc options')
  return others
}

/** The configuration of a backup, with disks that are to be created. */
type Restored = { config: Config; held: Config | undefined }
function archivedConfig(call: ApiCall, type: Guest['type'], { config, held }: Restored): Config {
  if (!held) return {}
  const { lock: _lock, parent: _parent, ...kept } = call.flag('unique') ? withNewIdentity(held, call.vmid) : held
  const drives = drivesOf(kept).filter((drive) => !drive.cdrom && !drive.key.startsWith('unused'))
  const others = Object.fromEntries(Object.entries(kept).filter(([key]) => !/^(rootfs|mp\d+|unused\d+)$/.test(key)))
  // If the request names the root disk, only the volumes that it names are created.
  if (type === 'lxc' && config.rootfs !== undefined) return others
  const places = drives.map((drive) => ({ ...drive, to: call.text('storage') ?? placeOf(type, drive.storage) }))
  if (type === 'qemu') for (const { to, volid } of places) if (!volid.startsWith('/')) needImages(call, to)
  const anew = places.map(({ key, to, size, volid }) => [
    key,
    // Directories and devices of the node are not in a backup, nor is an EFI disk without OVMF. Their lines are
    // restored as they were.
    volid.startsWith('/') || (key === 'efidisk0' && kept.bios !== 'ovmf')
      ? kept[key]
      : [`${to}:${size / 1024 ** 3 || 1}`, ...optionsOf(kept[key])].join(','),
  ])
  // A cloud-init drive is not in the backup either, and is created for the new VMID.
  const cloudInit = drivesOf(kept)
    .filter(({ volid }) => isCloudInitVolume(volid))
    .map(({ key, storage }) => [key, `${call.text('storage') ?? storage}:cloudinit`])
  return { ...others, ...Object.fromEntries([...anew, ...cloudInit]) }
}

/** A restore keeps a disk's options (qemu-server: src/PVE/QemuServer.pm, restore_update_config_line). */
const optionsOf = (line: Config[string] | undefined): string[] =>
  String(line)
    .split(',')
    .slice(1)
    .filter((option) => !/^(size|format)=/.test(option))

const placeOf = (type: Guest['type'], storage: string | undefined): string =>
  type === 'lxc' ? 'local' : (storage ?? 'local')

/**
 * Throws unless the storage accepts disk images. PVE only checks this in the task (qemu-server: src/PVE/QemuServer.pm,
 * parse_backup_hints).
 */
function needImages(call: ApiCall, id: string): void {
  if (!allowsContent(call.world.storage(id), 'images'))
    throw new Error(`Content type 'images' is not available on storage '${id}'`)
}

async function unpack(call: ApiCall, worker: TaskWorker): Promise<void> {
  const template = call.text('ostemplate')
  const archive = call.text('archive')
  if (archive !== undefined) {
    worker.log(`restore vma archive: ${archive}`)
    for (let percent = 0; percent <= 100; percent += 20) {
      worker.log(`progress ${percent}% (read ${percent * 10_737_418} bytes, duration ${percent / 10} sec)`)
      await worker.sleep(2)
    }
  } else if (template !== undefined) {
    const storage = call.world.storages.get(template.split(':')[0] ?? '')
    worker.log(
      `extracting archive '${storage ? pathOf(storage) : ''}/template/cache/${template.split('/').at(-1) ?? ''}'`,
    )
    const size = storage?.volumes.find((volume) => `${storage.id}:${volume.name}` === template)?.size ?? 0
    await worker.sleep(0.3 + size / (40 * 1024 ** 2))
    worker.log('Total bytes read: 530104320 (506MiB, 180MiB/s)')
  }
}

/** The output for an archive that was cut short (seen on 9.2). */
function failToUnpack(type: Guest['type'], worker: TaskWorker): never {
  worker.log('/*stdin*\\ : Read error (39) : premature end')
  throw new Error(`command '${type === 'qemu' ? 'vma extract' : 'tar xpf -'}' failed: exit code 2`)
}

function destroy(call: ApiCall, guest: Guest): string {
  rejectRootOnlyParams(call, ['skiplock'])
  const { world } = call
  const lxc = guest.type === 'lxc'
  if (Number(guest.config.protection ?? 0) === 1)
    throw serverError(`can't remove ${lxc ? 'CT' : 'VM'} ${guest.vmid} - protection mode enabled`)
  if (lxc) requireUnlocked(guest)
  const service = world.haManaged(guest)
  if (service && !call.flag('purge'))
    throw serverError(
      `unable to remove ${lxc ? 'CT' : 'VM'} ${guest.vmid} - used in HA resources and purge parameter not set.`,
    )
  const job = world.replications.find((replication) => replication.guest === guest.vmid)
  if (job && !call.flag('purge'))
    throw serverError(`There is a replication job '${job.id}' for guest '${guest.vmid}' - Please remove that first.`)
  if (isRunning(guest))
    throw serverError(
      lxc
        ? `unable to destroy CT ${guest.vmid} - container is running`
        : `VM ${guest.vmid} is running - destroy failed`,
    )
  return world.tasks.start(
    { node: guest.node, type: lxc ? 'vzdestroy' : 'qmdestroy', id: String(guest.vmid), authid: call.authid },
    (worker) => destroyBody(call, guest, worker),
  )
}

/** Saves the last configuration of a deleted guest in those of its backups that have none. */
function keepInBackups(world: World, { vmid, config }: Guest): void {
  const isOwn = (name: string) => new RegExp(`vzdump-(?:qemu|lxc)-${vmid}-|^backup/(?:vm|ct)/${vmid}/`).test(name)
  for (const storage of world.storages.values())
    storage.volumes = storage.volumes.map((volume) =>
      isOwn(volume.name) && !volume.archived ? { ...volume, archived: { ...config } } : volume,
    )
}

/** PVE deletes the disks first. Without quorum it then cannot delete the configuration, which stays without disks. */
async function destroyBody(call: ApiCall, guest: Guest, worker: TaskWorker): Promise<void> {
  const { world } = call
  await takeFlock(worker, guest)
  if (!call.flag('skiplock')) requireUnlocked(guest)
  for (const drive of drivesOf(guest.config)) removeVolume(call, guest, drive.volid, worker)
  await worker.sleep(0.8)
  guest.disksOn = ''
  requireWritableConfig(world, guest)
  if (call.flag('purge')) purge(call, guest, worker)
  keepInBackups(world, guest)
  world.guests.delete(guest.vmid)
  world.formerGuestIds.add(guest.vmid)
  world.firewalls.delete(`guest/${guest.vmid}`)
  for (const pool of world.access.pools.values()) pool.guests.delete(guest.vmid)
  world.access.acl = world.access.acl.filter((entry) => entry.path !== `/vms/${guest.vmid}`)
  world.access.changed()
  world.touch()
}

function removeVolume(call: ApiCall, guest: Guest, volid: string, worker: TaskWorker): void {
  const user = [...call.world.guests.values()].find(
    (candidate) =>
      candidate !== guest &&
      volid.includes(`base-${guest.vmid}-`) &&
      drivesOf(candidate.config).some((drive) => drive.volid.includes(`${volid.split(':')[1] ?? ''}/`)),
  )
  const storage = call.world.storages.get(volid.split(':')[0] ?? '')
  // PVE looks for clones among the volumes that this node sees.
  if (user && (storage?.shared || call.world.hasDisks(guest.node, user)))
    throw new Error(`base volume '${volid}' is still in use by linked cloned`)
  if (!storage) return
  if (guest.disksOn !== guest.node && !storage.shared) {
    if (guest.type === 'lxc' && storage.type === 'btrfs')
      throw new Error(`command 'btrfs subvolume delete' failed: ERROR: Could not statfs: No such file or directory`)
    worker.log(`disk image '${pathOf(storage)}/images/${volid.split(':')[1] ?? ''}' does not exist`)
    return
  }
  addUsedBytes(storage, guest.node, -(1024 ** 3))
}

function purge(call: ApiCall, guest: Guest, worker: TaskWorker): void {
  const { world } = call
  const lxc = guest.type === 'lxc'
  worker.log(`purging ${lxc ? 'CT' : 'VM'} ${guest.vmid} from related configurations..`)
  const sid = `${lxc ? 'ct' : 'vm'}:${guest.vmid}`
  const service = world.services.get(sid)
  if (service) {
    service.deleted = true
    removeFromHaRules(world, sid)
    worker.log(`NOTE: removed ${lxc ? 'CT' : 'VM'} ${guest.vmid} from HA resource configuration.`)
  }
  world.replications = world.replications.filter((replication) => replication.guest !== guest.vmid)
  world.jobs = world.jobs.map((job) =>
    job.vmid === undefined
      ? job
      : {
          ...job,
          vmid: job.vmid
            .split(',')
            .filter((id) => id !== String(guest.vmid))
            .join(','),
        },
  )
}

export const createHandlers: Handlers = {
  'POST /nodes/{node}/qemu': (call) => create(call, 'qemu'),
  'POST /nodes/{node}/lxc': (call) => create(call, 'lxc'),
  'DELETE /nodes/{node}/qemu/{vmid}': (call) => destroy(call, call.qemu()),
  'DELETE /nodes/{node}/lxc/{vmid}': (call) => destroy(call, call.lxc()),
}
