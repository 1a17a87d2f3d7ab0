import { TaskInterrupt, type TaskWorker } from '../tasks/task.ts'
import { drivesOf, isRunning, maxMemory, type Drive, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { qemuImgCreateOutput, requireDisksExist, takeFlock, volumePath } from './files.ts'
import { localDevices, localVolumes, volumeMigrationErrors } from './migrate-scan.ts'
import { findNetworkCardFault, networkCardsOf } from './network-cards.ts'
import { handleGuestExit } from './power.ts'
import { startGuest } from './start.ts'

export interface MigrationOptions {
  readonly target: string
  readonly online: boolean
  readonly withLocalDisks: boolean
  /** The target storage for local disks. The default is the storage of the same name. */
  readonly storage?: string | undefined
  readonly bwlimit?: number | undefined
}

const stamp = (world: World): string => new Date(world.now()).toISOString().slice(0, 19).replace('T', ' ')

/**
 * The `qmigrate` and `vzmigrate` tasks. The configuration moves at the end, and has the lock `migrate` both before and
 * after.
 */
export async function runMigrationTask(
  world: World,
  guest: Guest,
  worker: TaskWorker,
  options: MigrationOptions,
): Promise<void> {
  const log = (text: string): void => worker.log(`${stamp(world)} ${text}`)
  const began = world.now()
  const live = isRunning(guest) && guest.type === 'qemu'
  await takeFlock(worker, guest)
  if (guest.config.lock !== undefined)
    throw new Error(`${guest.type === 'lxc' ? 'CT' : 'VM'} is locked (${guest.config.lock})`)
  const source = guest.node
  const target = world.node(options.target)
  const why = replicationRefusal(world, guest, target) ?? notPrepared(guest, target)
  if (why !== undefined) {
    log(`ERROR: migration aborted (duration ${duration(world.now() - began)}): ${why}`)
    throw new Error('migration aborted')
  }
  if (guest.type === 'qemu' && isRunning(guest))
    log('conntrack state migration not supported or disabled, active connections might get dropped')
  log(
    `starting migration of ${guest.type === 'lxc' ? 'CT' : 'VM'} ${guest.vmid} to node '${options.target}' (${target.ip})`,
  )
  guest.config.lock = 'migrate'
  world.touch()
  worker.unlock(guest.flock)
  try {
    requireDisksExist(world, guest)
    await move(world, guest, worker, { ...options, log })
  } catch (error) {
    delete guest.config.lock
    if (error instanceof Unstarted) throw error
    guest.node = source
    world.touch()
    const text = error instanceof Error ? error.message : String(error)
    log('aborting phase 1 - cleanup resources')
    log(
      `ERROR: migration aborted (duration ${duration(world.now() - began)}): ${error instanceof TaskInterrupt ? 'received interrupt' : text}`,
    )
    throw new Error('migration aborted')
  }
  await worker.sleep(live ? 4 : 1)
  delete guest.config.lock
  world.touch()
  log(`migration finished successfully (duration ${duration(world.now() - began)})`)
}

/** qemu-server: src/PVE/QemuMigrate.pm, prepare */
function replicationRefusal(world: World, guest: Guest, { name }: Node): string | undefined {
  const targets = world.replications.flatMap((job) => (job.guest === guest.vmid ? job.target : []))
  // A job whose guest has moved to its target runs in the other direction.
  const isRefused = targets.length > 0 && !targets.includes(name) && !targets.includes(guest.node)
  return guest.type === 'qemu' && isRunning(guest) && isRefused
    ? `Cannot live-migrate replicated VM to node '${name}' - not a replication target.`
    : undefined
}

/** Returns the error, if any, from the checks that run before the lock is taken. */
function notPrepared(guest: Guest, target: Node): string | undefined {
  if (guest.type === 'lxc') {
    const mount = drivesOf(guest.config).find((drive) => drive.volid.startsWith('/') && !/shared=1/.test(drive.options))
    if (mount) return `cannot migrate local bind mount point '${mount.key}'`
  }
  const devices = guest.type === 'qemu' ? localDevices(guest) : []
  const tied = devices.filter((device) => device.mapping === undefined)
  if (tied.length > 0)
    return `can't migrate VM which uses local devices: ${tied.map((device) => device.key).join(', ')}`
  if (isRunning(guest) && devices.length > 0) {
    const names = devices.map((device) => `${device.key}:${device.mapping ?? ''}`).join(', ')
    return `can't live migrate running VM which uses following mapped devices: ${names}`
  }
  return target.refusesPeers ? "Can't connect to destination address using public key" : undefined
}

/** Thrown when the guest has reached the target, but could not be started there. */
class Unstarted extends Error {}

const duration = (milliseconds: number): string => new Date(Math.max(0, milliseconds)).toISOString().slice(11, 19)

async function move(
  world: World,
  guest: Guest,
  worker: TaskWorker,
  options: MigrationOptions & { log: (text: string) => void },
): Promise<void> {
  const running = isRunning(guest)
  const disks = localVolumes(world, guest)
  const lxc = guest.type === 'lxc'
  for (const drive of disks)
    options.log(`found local ${lxc ? 'volume' : 'disk'} '${drive.volid}' (${drive.attached ? 'attached' : 'unused'})`)
  const errors = volumeMigrationErrors(world, guest, options)
  for (const { volid, why } of errors) options.log(`can't migrate local ${lxc ? 'volume' : 'disk'} '${volid}': ${why}`)
  if (errors.length > 0)
    throw new Error(
      lxc ? "can't migrate CT - check log" : "Problem found while scanning volumes - can't migrate VM - check log",
    )
  const restart = guest.type === 'lxc' && running
  if (restart) handleGuestExit(world, guest)
  const live = running && guest.type === 'qemu'
  if (live) await copyMemory(guest, worker, { ...options, to: world.node(options.target), disks })
  else if (disks.length > 0) await copyDisks(world, worker, { ...options, to: world.node(options.target), disks })
  const isConnected = () => world.hears(world.node(guest.node), world.node(options.target))
  if (!isConnected()) {
    // SSH only notices a dead peer when the peer comes back, or after TCP has given up.
    await worker.until(isConnected, deadPeerSec)
    throw new Error("command 'ssh' failed: exit code 255")
  }
  guest.node = options.target
  guest.disksOn = options.target
  world.touch()
  if (restart) {
    delete guest.config.lock
    // The guest has already moved and stays there (pve-container: src/PVE/LXC/Migrate.pm, final_cleanup).
    const failed = await startGuest(world, guest, worker).then(
      () => null,
      (error: unknown) => (error instanceof Error ? error.message : String(error)),
    )
    worker.unlock(guest.flock)
    world.touch()
    if (failed !== null) {
      options.log(`ERROR: ${failed}`)
      throw new Unstarted('migration problems')
    }
    guest.config.lock = 'migrate'
  }
}

const deadPeerSec = 900
const perSecond = 120 * 1024 ** 2

interface Copying extends MigrationOptions {
  readonly to: Node
  readonly disks: readonly Drive[]
  readonly log: (text: string) => void
}

/** Copies a stopped VM's volumes one by one through a pipe, and logs the progress of `dd`. */
async function copyDisks(world: World, worker: TaskWorker, how: Copying): Promise<void> {
  how.log('copying local disk images')
  for (const drive of how.disks) {
    const storage = world.storages.get(drive.storage ?? '')
    const limit = how.bwlimit === undefined || how.bwlimit === 0 ? undefined : how.bwlimit * 1024
    if (limit !== undefined)
      how.log(`using a bandwidth limit of ${limit} bytes per second for transferring '${drive.volid}'`)
    await worker.sleep(0.5)
    if (storage) how.log(qemuImgCreateOutput(volumePath(storage, drive.volid), 'qcow2', drive.size))
    // The real speed is slightly above the limit.
    const speed = Math.min(perSecond, (limit ?? perSecond) * 1.07)
    const seconds = drive.size / speed
    for (let done = 3; done < seconds; done += 3) {
      await worker.sleep(3)
      how.log(copied(done * speed, `${done}`, speed))
    }
    await worker.sleep(seconds % 3)
    const blocks = Math.ceil(drive.size / 4096)
    for (const side of [`${blocks}+0`, `${Math.floor(blocks / 16)}+2`]) {
      how.log(`${side} records in`)
      how.log(`${side} records out`)
      how.log(copied(drive.size, seconds.toFixed(4), speed))
    }
    how.log(`successfully imported '${drive.volid}'`)
    how.log(`volume '${drive.volid}' is '${drive.volid}' on the target`)
  }
}

const copied = (bytes: number, seconds: string, speed: number): string =>
  `${Math.floor(bytes)} bytes (${Math.floor(bytes / 1e6)} MB, ${Math.floor(bytes / 1024 ** 2)} MiB) copied, ${seconds} s, ${(speed / 1e6).toFixed(1)} MB/s`

/**
 * Mirrors a running VM's disks: a second process starts on the target and copies them while the first keeps running.
 */
async function mirrorDisks(guest: Guest, worker: TaskWorker, how: Copying): Promise<void> {
  if (how.disks.length === 0) return
  how.log('starting storage migration')
  for (const drive of how.disks) {
    how.log(
      `${drive.key}: start migration to nbd:unix:/run/qemu-server/${guest.vmid}_nbd.migrate:exportname=drive-${drive.key}`,
    )
    worker.log(`drive mirror is starting for drive-${drive.key}`)
    const seconds = Math.max(1, Math.ceil(drive.size / perSecond))
    for (let second = 0; second <= seconds; second += 1) {
      const done = (drive.size * second) / seconds
      worker.log(
        `mirror-${drive.key}: transferred ${(done / 1024 ** 2).toFixed(1)} MiB of ${(drive.size / 1024 ** 2).toFixed(1)} MiB (${((100 * second) / seconds).toFixed(2)}%) in ${second}s${second === seconds ? ', ready' : ''}`,
      )
      if (second < seconds) await worker.sleep(1)
    }
  }
  worker.log("all 'mirror' jobs are ready")
  how.log('switching mirror jobs to actively synced mode')
  for (const drive of how.disks) {
    worker.log(`mirror-${drive.key}: switching to actively synced mode`)
    worker.log(`mirror-${drive.key}: successfully switched to actively synced mode`)
  }
  await worker.sleep(1)
}

async function copyMemory(guest: Guest, worker: TaskWorker, how: Copying): Promise<void> {
  const socket = `unix:/run/qemu-server/${guest.vmid}.migrate`
  await worker.sleep(0.5)
  how.log(`starting VM ${guest.vmid} on remote node '${how.target}'`)
  await worker.sleep(2.5)
  const fault = networkCardsOf(guest.config).flatMap(([, value]) => findNetworkCardFault(how.to, value) ?? [])[0]
  if (fault) {
    worker.log(`[${how.target}] ${fault.text}`)
    throw new Error('online migrate failure - remote command failed with exit code 255')
  }
  for (const drive of how.disks) how.log(`volume '${drive.volid}' is '${drive.volid}' on the target`)
  how.log('start remote tunnel')
  how.log('ssh tunnel ver 1')
  await mirrorDisks(guest, worker, how)
  how.log(`starting online/live migration on ${socket}`)
  how.log('set migration capabilities')
  how.log('migration downtime limit: 100 ms')
  how.log('migration cachesize: 4.0 MiB')
  how.log('set migration parameters')
  how.log(`start migrate command to ${socket}`)
  const memory = maxMemory(guest) / 1024 ** 2
  const seconds = Math.min(40, Math.ceil(memory / 300))
  for (let second = 1; second <= seconds; second += 1) {
    await worker.sleep(1)
    if (second < seconds)
      how.log(
        `migration active, transferred ${((memory * second) / seconds).toFixed(1)} MiB of ${memory.toFixed(1)} MiB VM-state, 300.0 MiB/s`,
      )
  }
  how.log('average migration speed: 300.0 MiB/s - downtime 38 ms')
  how.log(`migration completed, transferred ${(memory * 0.9).toFixed(1)} MiB VM-state`)
  how.log('migration status: completed')
  await worker.sleep(0.7)
  if (how.disks.length === 0) return
  worker.log("all 'mirror' jobs are ready")
  for (const drive of how.disks) {
    worker.log(`mirror-${drive.key}: Completing block job...`)
    worker.log(`mirror-${drive.key}: Completed successfully.`)
    worker.log(`mirror-${drive.key}: mirror-job finished`)
  }
  await worker.sleep(1)
  how.log('stopping NBD storage migration server on target.')
}
