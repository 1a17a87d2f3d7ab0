import { needContainerRights } from '../../access/guest-rights.ts'
import { cardFault, cardsOf } from '../../guests/cards.ts'
import { keepUnused } from '../../guests/change-config.ts'
import { digestOf, needDigest } from '../../guests/digest.ts'
import { allocateDrives, checkDrives } from '../../guests/drives.ts'
import { lockedText, needUnlocked, needWritable, takeFlock, withFlock } from '../../guests/files.ts'
import { takesAtOnce } from '../../guests/hotplug.ts'
import { withMacs } from '../../guests/macs.ts'
import { processEnds, shutDownContainer } from '../../guests/power.ts'
import { startContainer } from '../../guests/start.ts'
import type { Call, Handlers } from '../../protocol/context.ts'
import { badParams, failure } from '../../protocol/errors.ts'
import { addressProblem } from '../../protocol/formats.ts'
import { isRunning, isTemplate, lockOf, parseDrive, sizeText, withRawPairs, type Guest } from '../../world/guest.ts'
import { haRequest } from '../ha-requests.ts'
import { configOf, newSize, pendingRows } from './config-qemu.ts'
import { guestTask, overrule, refuseRootOnly, shutdownSeconds } from './power-qemu.ts'

type Row = Record<string, unknown>

/** For a stopped container the call fails immediately, whereas for a VM it starts a task. */
const needProcess = (guest: Guest, kind = 'CT'): void => {
  if (!isRunning(guest)) throw failure(`${kind} ${guest.vmid} not running`)
}

function start(call: Call): string {
  refuseRootOnly(call, ['skiplock'])
  call.needQuorum()
  const guest = call.world.guests.get(call.vmid)
  if (guest?.node === call.node.name) {
    if (isRunning(guest)) throw failure(`CT ${guest.vmid} already running`)
    if (isTemplate(guest)) throw failure('got no worker upid - start worker failed')
    const ha = haRequest(call, guest, 'start')
    if (ha !== undefined) return ha
  }
  const { world, node, vmid } = call
  return world.tasks.start(
    { node: node.name, type: 'vzstart', id: String(vmid), authid: call.authid },
    async (worker) => {
      await startContainer(world, world.guest(node.name, vmid, 'lxc'), worker)
    },
  )
}

function shutdown(call: Call): string {
  const guest = call.lxc()
  needProcess(guest)
  const ha = haRequest(call, guest, 'shutdown')
  if (ha !== undefined) return ha
  const wish = { seconds: shutdownSeconds(call, guest), force: call.flag('forceStop') }
  return guestTask(call, 'vzshutdown', async (worker, one) => {
    await takeFlock(worker, one)
    needUnlocked(one)
    await shutDownContainer(call.world, one, worker, wish)
  })
}

function stop(call: Call): string {
  refuseRootOnly(call, ['skiplock'])
  const guest = call.lxc()
  needProcess(guest)
  const ha = haRequest(call, guest, 'stop')
  if (ha !== undefined) return ha
  return guestTask(call, 'vzstop', async (worker, one) => {
    if (call.flag('overrule-shutdown')) {
      const seconds = shutdownSeconds(call, one)
      const line = `command 'lxc-stop -n ${one.vmid} --nokill --timeout ${seconds}' failed: received interrupt`
      overrule(call, worker, 'vzshutdown', line)
    }
    await takeFlock(worker, one)
    if (!call.flag('skiplock') && lockOf(one) !== undefined && lockOf(one) !== 'mounted')
      throw new Error(lockedText(one))
    await worker.sleep(1.2)
    processEnds(call.world, one)
  })
}

/** Unlike a VM, a container is killed after the timeout, and a lock only prevents the start that follows. */
function reboot(call: Call): string {
  const guest = call.lxc()
  needProcess(guest, 'VM')
  const wish = { seconds: shutdownSeconds(call, guest), force: true }
  return guestTask(call, 'vzreboot', async (worker, one) => {
    await takeFlock(worker, one)
    await shutDownContainer(call.world, one, worker, wish)
    if (lockOf(one) !== undefined) {
      worker.log('run_buffer: 571 Script exited with status 255')
      worker.log(`lxc_init: 845 Failed to run lxc.hook.pre-start for container "${one.vmid}"`)
      worker.log(`__lxc_start: 2039 Failed to initialize container "${one.vmid}"`)
      throw new Error(`startup for container '${one.vmid}' failed`)
    }
    worker.unlock(one.flock)
    await startContainer(call.world, one, worker)
  })
}

function suspend(call: Call): string {
  needProcess(call.lxc())
  return guestTask(call, 'vzsuspend', async () => {
    throw new Error('lxc-checkpoint failed: CRIU is not available')
  })
}

function config(call: Call): Row {
  const guest = call.lxc()
  const name = call.text('snapshot')
  if (name !== undefined) {
    const snapshot = guest.snapshots.find((one) => one.name === name)
    if (!snapshot) throw failure(`snapshot '${name}' does not exist`)
    return { ...withRawPairs(snapshot.config), digest: digestOf(guest) }
  }
  const merged: Row = { ...withRawPairs(guest.config), ...(call.flag('current') ? {} : guest.pending) }
  if (guest.parent !== undefined) merged.parent = guest.parent
  return { ...merged, digest: digestOf(guest) }
}

/** Validates a container's network card settings (pve-container: src/PVE/LXC/Config.pm, netconf_desc). */
export function checkCards(set: Row): void {
  for (const [key, value] of Object.entries(set)) {
    const problem = /^net\d+$/.test(key) ? addressProblem(String(value)) : undefined
    if (problem !== undefined) throw badParams({ [key]: problem.replaceAll('@', key) })
  }
}

const needed = ['memory', 'rootfs', 'ostype']
/** Validates a change to a container's configuration (pve-container: src/PVE/LXC/Config.pm, update_pct_config). */
function checkChange(guest: Guest, set: Row, remove: readonly string[]): void {
  const required = remove.find((key) => guest.config[key] !== undefined && needed.includes(key))
  if (required !== undefined) throw failure(`unable to delete required option '${required}'`)
  if (remove.includes('unprivileged')) throw failure("unable to delete read-only option: 'unprivileged'")
  if ('unprivileged' in set) throw failure("unable to modify read-only option: 'unprivileged'")
  if (Number(guest.config.protection ?? 0) !== 1) return
  const removed = remove.find((key) => guest.config[key] !== undefined && /^(?:mp|unused)\d+$/.test(key))
  if (removed !== undefined) throw failure(`can't remove CT ${guest.vmid} drive '${removed}' - protection mode enabled`)
  const changed = Object.keys(set).find((key) => /^(?:mp\d+|rootfs)$/.test(key))
  if (changed !== undefined) throw failure(`can't update CT ${guest.vmid} drive '${changed}' - protection mode enabled`)
}

/**
 * A lock blocks every change and cannot be skipped; only `pct unlock` in a shell removes it. Setting a lock is allowed.
 */
async function put(call: Call): Promise<null> {
  const set = configOf(call)
  const remove = call.list('delete')
  if (Object.keys(set).length + remove.length === 0) throw failure('no options specified')
  checkCards(set)
  const { lock: _lock, ...judged } = set
  const guest = call.lxc()
  const how = { before: guest.config, unprivileged: Number(guest.config.unprivileged ?? 0) === 1 }
  needContainerRights(
    call,
    judged,
    remove.filter((key) => key !== 'lock'),
    how,
  )
  checkDrives(call, set)
  await withFlock(call.world, guest, () => {
    needUnlocked(guest)
    needDigest(call, guest)
    needWritable(call.world, guest)
    checkChange(guest, set, remove)
    // Unlike for a VM, the whole change is discarded if a container's network card cannot be connected.
    for (const [key, value] of isRunning(guest) ? cardsOf(set) : []) {
      const fault = /link_down=1/.test(String(value)) ? undefined : cardFault(call.world.node(guest.node), value)
      if (fault) throw badParams({ [key]: `unable to hotplug ${key}: ${fault.text}` })
    }
    for (const key of remove) {
      if (guest.config[key] !== undefined && !takesAtOnce(guest, key, null)) guest.pendingDelete.add(key)
      else {
        const value = guest.config[key]
        delete guest.config[key]
        if (/^mp\d+$/.test(key) && value !== undefined) keepUnused(guest, String(value))
      }
    }
    const made = withMacs(
      allocateDrives(call, guest, set, () => {}),
      guest.vmid,
    )
    for (const [key, value] of Object.entries(made)) {
      // New devices are hot-plugged since pve-container 6.0.4.
      const isPlugged = /^dev\d+$/.test(key) && guest.config[key] === undefined && call.world.pve !== '8.4'
      if (!isPlugged && !takesAtOnce(guest, key, value)) guest.pending[key] = value
      else guest.config[key] = value
    }
    call.world.touch()
  })
  return null
}

function resize(call: Call): string {
  const disk = call.needed('disk')
  call.lxc()
  return guestTask(call, 'resize', async (worker, guest) => {
    await takeFlock(worker, guest)
    needUnlocked(guest)
    const value = guest.config[disk]
    if (value === undefined) throw new Error(`disk '${disk}' does not exist`)
    const drive = parseDrive(disk, value)
    if (drive.storage === undefined) throw new Error(`unable to parse volume ID '${drive.volid}'`)
    if (!call.may(`/storage/${drive.storage}`, 'Datastore.AllocateSpace'))
      throw new Error(`Permission check failed (/storage/${drive.storage}, Datastore.AllocateSpace)`)
    // A plain directory has no size to grow, whereas a ZFS dataset does.
    if (drive.volid.endsWith('.subvol')) throw new Error("can't resize this image format")
    const size = newSize(call.needed('size'), drive.size)
    if (size < drive.size) throw new Error('unable to shrink disk size')
    if (size === drive.size) throw new Error('disk is already at specified size')
    needWritable(call.world, guest)
    await worker.sleep(1)
    guest.config[disk] = `${drive.volid},size=${sizeText(size)}`
    call.world.touch()
  })
}

export const lxcHandlers: Handlers = {
  'GET /nodes/{node}/lxc/{vmid}/status': () =>
    ['current', 'start', 'stop', 'shutdown', 'reboot', 'suspend', 'resume'].map((subdir) => ({ subdir })),
  'POST /nodes/{node}/lxc/{vmid}/status/start': start,
  'POST /nodes/{node}/lxc/{vmid}/status/shutdown': shutdown,
  'POST /nodes/{node}/lxc/{vmid}/status/stop': stop,
  'POST /nodes/{node}/lxc/{vmid}/status/reboot': reboot,
  'POST /nodes/{node}/lxc/{vmid}/status/suspend': suspend,
  'GET /nodes/{node}/lxc/{vmid}/config': config,
  'PUT /nodes/{node}/lxc/{vmid}/config': put,
  'GET /nodes/{node}/lxc/{vmid}/pending': (call) => [
    ...pendingRows(call.lxc()).filter(({ key }) => key !== 'lxc'),
    { key: 'digest', value: digestOf(call.lxc()) },
  ],
  'PUT /nodes/{node}/lxc/{vmid}/resize': resize,
}
