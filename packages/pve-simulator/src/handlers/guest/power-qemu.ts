import { tokenOwnerOf } from '../../access/store.ts'
import {
  qemuImgCreateOutput,
  isStorageFull,
  requireUnlocked,
  requireWritableConfig,
  takeFlock,
  volumePath,
} from '../../guests/files.ts'
import { quitVm, shutDownVm, type ShutdownOptions } from '../../guests/power.ts'
import { startVm } from '../../guests/start.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { badParamsError, serverError } from '../../protocol/errors.ts'
import type { Task, TaskBody, TaskWorker } from '../../tasks/task.ts'
import { drivesOf, isRunning, lockOf, type Guest } from '../../world/guest.ts'
import type { World } from '../../world/world.ts'
import { requestHaPowerAction } from '../ha-requests.ts'

const rootOnly = [
  'skiplock',
  'keepActive',
  'migratedfrom',
  'stateuri',
  'migration_type',
  'migration_network',
  'targetstorage',
  'force-cpu',
  'nocheck',
]

/** Throws if one of these parameters is used without a ticket of root. A token of root is not enough. */
export function rejectRootOnlyParams(call: ApiCall, names: readonly string[]): void {
  const given = names.find((name) => call.params[name] !== undefined)
  if (given !== undefined && call.authid !== 'root@pam')
    throw badParamsError({ [given]: 'Only root may use this option.' })
}

/** Starts a task for a guest. Most calls notice only in the task that the guest does not exist. */
export function startGuestTask(
  call: ApiCall,
  type: string,
  body: (worker: TaskWorker, guest: Guest) => Promise<void>,
): string {
  const { world, node, vmid } = call
  const run: TaskBody = async (worker) => {
    const guest = world.guests.get(vmid)
    if (guest?.node !== node.name) {
      const text =
        type === 'qmstart'
          ? `Configuration file 'nodes/${node.name}/qemu-server/${vmid}.conf' does not exist`
          : `unable to find configuration file for VM ${vmid} on node '${node.name}'`
      throw new Error(text)
    }
    await body(worker, guest)
  }
  return world.tasks.start({ node: node.name, type, id: String(vmid), authid: call.authid }, run)
}

const found = (call: ApiCall): Guest | undefined => {
  const guest = call.world.guests.get(call.vmid)
  return guest?.node === call.node.name ? guest : undefined
}

function start(call: ApiCall): string {
  rejectRootOnlyParams(call, rootOnly)
  call.needQuorum()
  const guest = found(call)
  const ha = guest && requestHaPowerAction(call, guest, 'start')
  return ha ?? startGuestTask(call, 'qmstart', (worker, other) => startVm(call.world, other, worker))
}

function needProcess(guest: Guest): void {
  if (!isRunning(guest)) throw serverError(`VM ${guest.vmid} not running`)
}

/** Paused VMs do not react to the power button, so PVE refuses before it starts a task. */
async function refusePaused(call: ApiCall, guest: Guest): Promise<void> {
  if (guest.behaviour === 'frozen-qemu' && isRunning(guest)) await call.world.scheduler.sleep(5)
  if (['paused', 'prelaunch', 'suspended'].includes(guest.state)) throw serverError('VM is paused - cannot shutdown')
}

export function shutdownTimeoutSec(call: ApiCall, guest: Guest): number {
  const configured = /down=(\d+)/.exec(String(guest.config.startup ?? ''))?.[1]
  return call.number('timeout') ?? (configured === undefined ? 60 : Number(configured))
}

async function shutdown(call: ApiCall): Promise<string> {
  rejectRootOnlyParams(call, ['skiplock', 'keepActive'])
  const guest = found(call)
  if (!guest) return startGuestTask(call, 'qmshutdown', async () => {})
  const force = call.flag('forceStop')
  if (guest.state === 'paused' && force) return stop(call)
  if (isRunning(guest)) await refusePaused(call, guest)
  const ha = requestHaPowerAction(call, guest, 'shutdown')
  if (ha !== undefined) return ha
  const options: ShutdownOptions = { seconds: shutdownTimeoutSec(call, guest), force }
  return startGuestTask(call, 'qmshutdown', (worker, other) => runShutdownTask(call.world, other, worker, options))
}

export async function runShutdownTask(
  world: World,
  guest: Guest,
  worker: TaskWorker,
  options: ShutdownOptions,
): Promise<void> {
  await takeFlock(worker, guest)
  if (!isRunning(guest)) return
  requireUnlocked(guest)
  await shutDownVm(world, guest, worker, options)
}

/** Ends waiting shutdowns of the caller. Shutdowns that the caller may not end are ignored silently. */
export function abortPendingShutdowns(call: ApiCall, worker: TaskWorker, type: string, text?: string): void {
  const { world, node } = call
  const mayAll = call.may(`/nodes/${node.name}`, 'Sys.Modify')
  const own = (authid: string): boolean =>
    call.authid.includes('!') ? authid === call.authid : tokenOwnerOf(authid) === call.authid
  const ended = world.tasks
    .running(node.name)
    .filter((task) => task.type === type && task.id === String(call.vmid) && (mayAll || own(task.authid)))
  for (const task of ended) {
    if (text === undefined) world.tasks.stop(task)
    else world.scheduler.after(1, () => endHard(world, task, text))
  }
  if (ended.length > 0) worker.log(`overruled ${type} tasks: ${ended.map((task) => task.upid).join(', ')}`)
}

/** A container's shutdown task ignores SIGTERM, and its log ends with the interrupted command. */
function endHard(world: World, task: Task, line: string): void {
  if (task.endtime === undefined) task.log.push(line)
  world.tasks.stop(task, true)
}

function stop(call: ApiCall): string {
  rejectRootOnlyParams(call, ['skiplock', 'keepActive', 'migratedfrom'])
  const guest = found(call)
  const overrules = call.flag('overrule-shutdown')
  const service = guest && call.world.haManaged(guest)
  if (service && service.request !== 'ignored' && overrules)
    throw badParamsError({ 'overrule-shutdown': 'Not applicable for HA resources.' })
  const ha = guest && requestHaPowerAction(call, guest, 'stop')
  if (ha !== undefined) return ha
  const skip = call.flag('skiplock')
  return startGuestTask(call, 'qmstop', async (worker, other) => {
    if (overrules) {
      abortPendingShutdowns(call, worker, 'qmshutdown')
      await worker.sleep(0.5)
    }
    await takeFlock(worker, other)
    if (!isRunning(other)) return
    if (!skip) requireUnlocked(other)
    await quitVm(call.world, other, worker, call.number('timeout') ?? 60)
  })
}

function reset(call: ApiCall): string {
  rejectRootOnlyParams(call, ['skiplock'])
  needProcess(call.qemu())
  return startGuestTask(call, 'qmreset', async (worker, guest) => {
    await takeFlock(worker, guest)
    if (!call.flag('skiplock')) requireUnlocked(guest)
    if (guest.behaviour === 'frozen-qemu') {
      await worker.sleep(5)
      throw new Error(
        `VM ${guest.vmid} qmp command 'system_reset' failed - unable to connect to VM ${guest.vmid} qmp socket - timeout after 51 retries`,
      )
    }
    // A paused VM stays paused after a reset, before its first instruction.
    if (guest.state === 'io-error' || guest.state === 'paused') guest.state = 'prelaunch'
  })
}

async function reboot(call: ApiCall): Promise<string> {
  const guest = call.qemu()
  needProcess(guest)
  await refusePaused(call, guest)
  return startGuestTask(call, 'qmreboot', async (worker, other) => {
    await takeFlock(worker, other)
    requireUnlocked(other)
    await shutDownVm(call.world, other, worker, { seconds: shutdownTimeoutSec(call, other), force: false })
    // The task ends when the VM is off. qmeventd then starts it again as root, which needs quorum.
    call.world.scheduler.after(0.8, () => {
      if (!call.world.isWritable(call.node)) return
      call.world.tasks.start(
        { node: other.node, type: 'qmstart', id: String(other.vmid), authid: 'root@pam' },
        (starter) => startVm(call.world, other, starter),
      )
    })
  })
}

function suspend(call: ApiCall): string {
  rejectRootOnlyParams(call, ['skiplock'])
  const guest = call.qemu()
  needProcess(guest)
  if (!call.flag('todisk')) return startGuestTask(call, 'qmpause', (worker, other) => pause(other, worker))
  call.need(`/vms/${guest.vmid}`, 'VM.Config.Disk')
  const service = call.world.haManaged(guest)
  if (service && service.request !== 'ignored') throw serverError('Cannot suspend HA managed VM to disk')
  if (Object.keys(guest.config).some((key) => /^hostpci\d+$/.test(key)))
    throw serverError(
      'cannot suspend VM to disk due to passed-through PCI device(s), which lack the possibility to save/restore their internal state',
    )
  call.need(`/storage/${stateStorage(call, guest)}`, 'Datastore.AllocateSpace')
  return startGuestTask(call, 'qmsuspend', (worker, other) => hibernate(call, other, worker))
}

/** Chooses the storage for a VM's saved memory (qemu-server: src/PVE/QemuConfig.pm, find_vmstate_storage). */
function stateStorage(call: ApiCall, guest: Guest): string {
  const named = call.text('statestorage') ?? guest.config.vmstatestorage
  if (named !== undefined) return String(named)
  const used = drivesOf(guest.config).flatMap(({ cdrom, storage }) => (cdrom || storage === undefined ? [] : [storage]))
  return used.find((id) => call.world.storages.get(id)?.shared) ?? used[0] ?? 'local'
}

async function pause(guest: Guest, worker: TaskWorker): Promise<void> {
  await takeFlock(worker, guest)
  if (guest.state === 'running') guest.state = 'paused'
}

async function hibernate(call: ApiCall, guest: Guest, worker: TaskWorker): Promise<void> {
  const { world } = call
  await takeFlock(worker, guest)
  requireUnlocked(guest)
  requireWritableConfig(world, guest)
  guest.config.lock = 'suspending'
  world.touch()
  const storage = world.storages.get(stateStorage(call, guest))
  const day = new Date(world.now()).toISOString().slice(0, 10)
  const volid = `${storage?.id ?? 'local'}:${guest.vmid}/vm-${guest.vmid}-state-suspend-${day}.raw`
  worker.log(
    storage
      ? qemuImgCreateOutput(volumePath(storage, volid), 'raw', 658505728)
      : `  Logical volume "vm-${guest.vmid}-state-suspend-${day}" created.`,
  )
  await worker.sleep(0.9)
  guest.busy = true
  await worker.sleep(0.8)
  guest.busy = false
  if (storage && isStorageFull(storage, guest.node)) {
    const cause = 'savevm state setup failed: ram_save_setup failed: Input/output error: Input/output error'
    throw new Error(`VM ${guest.vmid} qmp command 'savevm-start' failed - ${cause}`)
  }
  worker.log('State saved, quitting')
  Object.assign(guest.config, {
    lock: 'suspended',
    vmstate: volid,
    runningmachine: 'pc-i440fx-10.0+pve1',
    runningcpu: 'qemu64',
  })
  guest.state = 'stopped'
  guest.pid = 0
  world.touch()
}

function resume(call: ApiCall): string {
  rejectRootOnlyParams(call, ['skiplock', 'nocheck'])
  const guest = call.qemu()
  if (!isRunning(guest) && lockOf(guest) !== 'suspended') throw serverError(`VM ${guest.vmid} not running`)
  if (lockOf(guest) === 'suspended')
    return startGuestTask(call, 'qmresume', (worker, other) => startVm(call.world, other, worker))
  return startGuestTask(call, 'qmresume', async (worker, other) => {
    await takeFlock(worker, other)
    if (other.state === 'paused' || other.state === 'prelaunch') other.state = 'running'
    if (other.state === 'io-error') continueWriting(call.world, other)
  })
}

/** If the storage is still full, the next write pauses the VM again. */
function continueWriting(world: World, guest: Guest): void {
  guest.state = 'running'
  const full = drivesOf(guest.config).some((drive) => {
    const storage = world.storages.get(drive.storage ?? '')
    return storage !== undefined && isStorageFull(storage, guest.node)
  })
  if (full)
    world.scheduler.after(0.7, () => {
      if (guest.state === 'running') guest.state = 'io-error'
    })
}

export const qemuPowerHandlers: Handlers = {
  'GET /nodes/{node}/qemu/{vmid}/status': () =>
    ['current', 'start', 'stop', 'reset', 'shutdown', 'suspend', 'reboot'].map((subdir) => ({ subdir })),
  'POST /nodes/{node}/qemu/{vmid}/status/start': start,
  'POST /nodes/{node}/qemu/{vmid}/status/shutdown': shutdown,
  'POST /nodes/{node}/qemu/{vmid}/status/stop': stop,
  'POST /nodes/{node}/qemu/{vmid}/status/reset': reset,
  'POST /nodes/{node}/qemu/{vmid}/status/reboot': reboot,
  'POST /nodes/{node}/qemu/{vmid}/status/suspend': suspend,
  'POST /nodes/{node}/qemu/{vmid}/status/resume': resume,
}
