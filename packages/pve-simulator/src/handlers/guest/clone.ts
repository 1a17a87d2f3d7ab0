import { makeFirewallFile } from '../../firewall/file.ts'
import {
  checkContainerClone,
  checkVmClone,
  checkCloneTarget,
  drivesToClone,
  type CloneOptions,
} from '../../guests/clone-checks.ts'
import { formatBytes } from '../../guests/drives.ts'
import {
  formatOfFile,
  qemuImgCreateOutput,
  isStorageFull,
  lockedErrorMessage,
  requireUnlocked,
  requireWritableConfig,
  nextVolumeName,
  takeFlock,
  volumePath,
} from '../../guests/files.ts'
import { whyGuestIdIsRefused } from '../../guests/guest-ids.ts'
import { clearLock } from '../../guests/start.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { serverError, noQuorumError } from '../../protocol/errors.ts'
import { hash, seededUuid } from '../../sim/random.ts'
import type { TaskWorker } from '../../tasks/task.ts'
import { newRegistration, withRegistration } from '../../world/guest-uid.ts'
import {
  isCloudInitVolume,
  isRunning,
  isTemplate,
  lockOf,
  parseDrive,
  formatPveSize,
  type Config,
  type Drive,
  type Guest,
} from '../../world/guest.ts'
import { makeGuest } from '../../world/guest.ts'
import { addUsedBytes, isFileBased, pathOf, type Storage } from '../../world/storage.ts'
import { startGuestTask } from './power-qemu.ts'

interface Plan extends CloneOptions {
  readonly newid: number
  /** Whether the source is running, and so changes its disks while they are copied. */
  readonly running?: boolean
}

function plan(call: ApiCall, guest: Guest): Plan {
  const { world } = call
  const pool = call.text('pool')
  if (pool !== undefined && !world.access.pools.has(pool)) throw serverError(`pool '${pool}' does not exist`)
  const target = call.text('target') ?? guest.node
  const node = world.nodes.get(target)
  if (!node || (world.cluster && !node.member)) throw serverError(`no such cluster node '${target}'`)
  const storageId = call.text('storage')
  const full = call.params.full === undefined ? !isTemplate(guest) : call.flag('full')
  const storage = storageId === undefined ? undefined : world.storage(storageId)
  const planned = { full, target, storage, newid: call.number('newid') ?? 0 }
  checkCloneTarget(call, guest, planned)
  if (!world.isWritable(call.node)) throw noQuorumError()
  needUnlockedNow(guest)
  if (storageId !== undefined && !full) throw serverError("parameter 'storage' not allowed for linked clones")
  if (call.text('format') !== undefined && !full) throw serverError("parameter 'format' not allowed for linked clones")
  if (guest.type === 'lxc') checkContainerClone(call, guest, planned)
  else checkVmClone(call, guest, planned)
  if (world.guests.has(planned.newid))
    throw serverError(
      `unable to create ${guest.type === 'lxc' ? 'CT' : 'VM'} ${planned.newid}: config file already exists`,
    )
  return planned
}

const needUnlockedNow = (guest: Guest): void => {
  if (lockOf(guest) !== undefined) throw serverError(lockedErrorMessage(guest))
}

function clone(call: ApiCall, guest: Guest): string {
  const planned = plan(call, guest)
  const type = guest.type === 'lxc' ? 'vzclone' : 'qmclone'
  return startGuestTask(call, type, (worker, source) => cloneBody(call, source, worker, planned))
}

/**
 * The clone task. The new guest exists immediately and is locked. The source's lock is only tried for one second, and
 * is shared with other clones if the source is a stopped VM (qemu-server: src/PVE/API2/Qemu.pm, clone_vm).
 */
async function cloneBody(call: ApiCall, source: Guest, worker: TaskWorker, planned: Plan): Promise<void> {
  const { world } = call
  await takeFlock(worker, source, 1, source.type === 'qemu' && !isRunning(source) ? 'shared' : 'alone')
  requireUnlocked(source)
  requireWritableConfig(world, source)
  const refusal = whyGuestIdIsRefused(world, planned.newid)
  if (refusal !== undefined) throw new Error(refusal)
  worker.log(`creating a clone of ${source.type === 'lxc' ? 'CT' : 'VM'} ${source.vmid} with ID ${planned.newid}`)
  const made = stub(call, source, planned)
  world.guests.set(made.vmid, made)
  world.firewalls.set(`guest/${made.vmid}`, makeFirewallFile(world.firewalls.get(`guest/${source.vmid}`)))
  const pool = call.text('pool')
  if (pool !== undefined) world.access.pools.get(pool)?.guests.add(made.vmid)
  world.access.changed()
  world.touch()
  try {
    const running = isRunning(source) && source.type === 'qemu'
    for (const drive of drivesToClone(source).toSorted((a, b) => (a.key < b.key ? -1 : 1)))
      made.config[drive.key] = await cloneDisk(call, made, drive, { worker, planned: { ...planned, running } })
  } catch (error) {
    world.guests.delete(made.vmid)
    world.touch()
    const text = error instanceof Error ? error.message : String(error)
    throw text === worker.task.interruptText ? error : new Error(`clone failed: ${text}`)
  }
  made.node = planned.target
  made.disksOn = planned.target
  clearLock(world, made)
}

function stub(call: ApiCall, source: Guest, planned: Plan): Guest {
  const { world } = call
  const config: Config = {}
  for (const [key, value] of Object.entries(source.config)) {
    if (!['lock', 'template', 'parent', 'vmstate'].includes(key) && !key.startsWith('unused')) config[key] = value
  }
  const seed = hash(`${planned.newid} ${world.seconds()}`)
  if (source.type === 'qemu')
    Object.assign(config, { smbios1: `uuid=${seededUuid(seed)}`, vmgenid: seededUuid(seed + 1) })
  const key = source.type === 'lxc' ? 'hostname' : 'name'
  config[key] =
    call.text('name') ??
    call.text('hostname') ??
    `Copy-of-${source.type === 'lxc' ? 'CT' : 'VM'}-${String(source.config[key] ?? source.vmid)}`
  for (const candidate of Object.keys(config))
    if (/^net\d+$/.test(candidate))
      config[candidate] = freshMac(String(config[candidate]), hash(`${seed} ${candidate}`))
  const description = call.text('description')
  if (description !== undefined) config.description = description
  config.lock = source.type === 'lxc' ? 'create' : 'clone'
  const made = makeGuest(
    {
      vmid: planned.newid,
      type: source.type,
      node: source.node,
      run: 'stopped',
      age: 0,
      behaviour: source.behaviour,
      bootTime: source.bootTime,
      agent: source.agent,
    },
    world.now(),
  )
  made.config = withRegistration(config, newRegistration(world, made.vmid))
  made.files = new Map(source.files)
  made.system = source.system
  return made
}

function freshMac(value: string, seed: number): string {
  const tail = seededUuid(seed).replaceAll('-', '').slice(0, 6).toUpperCase()
  const mac = `BC:24:11:${tail.slice(0, 2)}:${tail.slice(2, 4)}:${tail.slice(4, 6)}`
  return value.replace(/[0-9A-F]{2}(?::[0-9A-F]{2}){5}/i, mac)
}

async function cloneDisk(
  call: ApiCall,
  made: Guest,
  drive: Drive,
  how: { worker: TaskWorker; planned: Plan },
): Promise<string> {
  const { worker, planned } = how
  const from = call.world.storages.get(drive.storage ?? '')
  const storage = planned.storage ?? from
  if (!storage || !from) return String(drive.volid)
  // `storage-ID/VMID` stands for a lock that is only held while that one clone needs it.
  if ([`storage-${storage.id}`, `storage-${storage.id}/${made.vmid}`].some((lock) => call.world.heldLocks.has(lock)))
    throw new Error(`cfs-lock 'storage-${storage.id}' error: got lock request timeout`)
  const cloudInit = isCloudInitVolume(drive.volid)
  if (!planned.full && !cloudInit) {
    worker.log(`create linked clone of drive ${drive.key} (${drive.volid})`)
    const text = linked(storage, made, drive)
    describeLinked(storage, made, drive, { text, worker })
    await worker.sleep(0.5)
    return text
  }
  worker.log(`create full clone of drive ${drive.key} (${drive.volid})`)
  const volid = cloudInit
    ? nextVolumeName(storage, made, isFileBased(storage) ? 'raw' : undefined).replace(/disk-\d+/, 'cloudinit')
    : nextVolumeName(storage, made, call.text('format') ?? formatOfFile(drive.volid))
  const path = volumePath(storage, volid)
  worker.log(qemuImgCreateOutput(path, volid.endsWith('.raw') ? 'raw' : 'qcow2', drive.size))
  if (isStorageFull(storage, made.node))
    throw new Error(`unable to create image: qemu-img: ${path}: Could not write qcow2 header: No space left on device`)
  worker.log(`allocated target volume '${volid}'`)
  if (cloudInit) return [volid, ...drive.options.split(',').filter((part) => part !== '')].join(',')
  if (planned.running === true) {
    await mirror(worker, drive)
    addUsedBytes(storage, made.node, drive.size * 0.3)
    return [volid, `size=${formatPveSize(drive.size)}`].join(',')
  }
  const steps = cloudInit ? 1 : Math.min(20, Math.max(2, Math.ceil(drive.size / 4 / 1024 ** 3)))
  for (let step = 0; step <= steps; step += 1) {
    worker.log(
      `transferred ${formatBytes((drive.size * step) / steps)} of ${formatBytes(drive.size)} (${((100 * step) / steps).toFixed(2)}%)`,
    )
    if (step < steps) await worker.sleep(1)
  }
  addUsedBytes(storage, made.node, drive.size * 0.3)
  const rest = drive.options.split(',').filter((part) => part !== '' && !part.startsWith('size='))
  return [volid, ...rest, `size=${formatPveSize(drive.size)}`].join(',')
}

/** The source keeps writing, so PVE mirrors its disk until both are equal, and then pauses the source for a moment. */
async function mirror(worker: TaskWorker, drive: Drive): Promise<void> {
  worker.log(`drive mirror is starting for drive-${drive.key}`)
  const seconds = Math.min(20, Math.max(1, Math.ceil(drive.size / 4 / 1024 ** 3)))
  for (let second = 0; second <= seconds; second += 1) {
    worker.log(
      `mirror-${drive.key}: transferred ${formatBytes((drive.size * second) / seconds)} of ${formatBytes(drive.size)} (${((100 * second) / seconds).toFixed(2)}%) in ${second}s${second === seconds ? ', ready' : ''}`,
    )
    if (second < seconds) await worker.sleep(1)
  }
  worker.log("all 'mirror' jobs are ready")
  worker.log('skipping guest filesystem freeze - disabled in VM options')
  worker.log('suspend vm')
  worker.log(`mirror-${drive.key}: Cancelling block job`)
  worker.log(`mirror-${drive.key}: Done.`)
  worker.log('resume vm')
}

function describeLinked(storage: Storage, made: Guest, drive: Drive, how: { text: string; worker: TaskWorker }): void {
  if (!isFileBased(storage)) return
  const base = drive.volid.slice(drive.volid.indexOf(':') + 1)
  const file = parseDrive(drive.key, how.text).volid.split('/').at(-1) ?? ''
  how.worker.log(`clone ${base}: images, ${file}, ${made.vmid} to ${file} (base=../${base})`)
  const path = `${pathOf(storage)}/images/${made.vmid}/${file}`
  how.worker.log(qemuImgCreateOutput(path, 'qcow2', drive.size, base))
}

function linked(storage: Storage, made: Guest, drive: Drive): string {
  const fresh = nextVolumeName(storage, made, 'qcow2')
  const base = drive.volid.slice(drive.volid.indexOf(':') + 1)
  const own = fresh.slice(fresh.indexOf(':') + 1)
  const volid = storage.type === 'lvmthin' ? fresh : `${storage.id}:${base}/${own}`
  return [volid, ...drive.options.split(',').filter((part) => part !== '')].join(',')
}

function template(call: ApiCall, guest: Guest): string | null {
  const kind = guest.type === 'lxc' ? 'CT' : 'VM'
  needUnlockedNow(guest)
  if (guest.snapshots.length > 0) throw serverError(`unable to create template, because ${kind} contains snapshots`)
  if (isTemplate(guest)) throw serverError("you can't convert a template to a template")
  if (isRunning(guest))
    throw serverError(
      guest.type === 'lxc'
        ? "you can't convert a CT to template if the CT is running"
        : "you can't convert a VM to template if VM is running",
    )
  if (guest.type === 'lxc') {
    convert(call, guest)
    return null
  }
  return startGuestTask(call, 'qmtemplate', async (worker, other) => {
    await takeFlock(worker, other)
    requireWritableConfig(call.world, other)
    await worker.sleep(0.5)
    convert(call, other)
  })
}

function convert(call: ApiCall, guest: Guest): void {
  requireWritableConfig(call.world, guest)
  guest.config.template = 1
  for (const drive of drivesToClone(guest)) {
    if (!drive.cdrom)
      guest.config[drive.key] = String(guest.config[drive.key]).replace(
        `vm-${guest.vmid}-disk`,
        `base-${guest.vmid}-disk`,
      )
  }
  call.world.touch()
}

export const cloneHandlers: Handlers = {
  'POST /nodes/{node}/qemu/{vmid}/clone': (call) => clone(call, call.qemu()),
  'POST /nodes/{node}/lxc/{vmid}/clone': (call) => clone(call, call.lxc()),
  'POST /nodes/{node}/qemu/{vmid}/template': (call) => template(call, call.qemu()),
  'POST /nodes/{node}/lxc/{vmid}/template': (call) => template(call, call.lxc()),
}
