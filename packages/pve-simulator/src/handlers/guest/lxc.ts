import { findBindFault } from '../../attachments/container-view.ts'
import { noteBound } from '../../guests/host-paths.ts'
import { requireContainerConfigPrivileges } from '../../access/guest-permissions.ts'
import { keepAsUnusedDisk } from '../../guests/change-config.ts'
import { configDigestOf, requireMatchingDigest } from '../../guests/digest.ts'
import { allocateDrives, checkDrives } from '../../guests/drives.ts'
import { lockedErrorMessage, requireUnlocked, requireWritableConfig, takeFlock, withFlock } from '../../guests/files.ts'
import { canHotplugChange } from '../../guests/hotplug.ts'
import { withGeneratedMacs } from '../../guests/macs.ts'
import { findNetworkCardFault, networkCardsOf } from '../../guests/network-cards.ts'
import { handleGuestExit, shutDownContainer } from '../../guests/power.ts'
import { startContainer } from '../../guests/start.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { badParamsError, serverError } from '../../protocol/errors.ts'
import { addressFormatError } from '../../protocol/formats.ts'
import { replugChangedCard } from '../../symptoms/network.ts'
import { registerOnWrite } from '../../world/guest-uid.ts'
import {
  isRunning,
  isTemplate,
  lockOf,
  parseDrive,
  formatPveSize,
  withRawLxcPairs,
  type Guest,
} from '../../world/guest.ts'
import { isSince } from '../../world/pve-versions.ts'
import { requestHaPowerAction } from '../ha-requests.ts'
import { configOf, resizedDiskBytes, pendingRows } from './config-qemu.ts'
import { startGuestTask, abortPendingShutdowns, rejectRootOnlyParams, shutdownTimeoutSec } from './power-qemu.ts'

type Row = Record<string, unknown>

/** For a stopped container the call fails immediately, whereas for a VM it starts a task. */
const needProcess = (guest: Guest, kind = 'CT'): void => {
  if (!isRunning(guest)) throw serverError(`${kind} ${guest.vmid} not running`)
}

function start(call: ApiCall): string {
  rejectRootOnlyParams(call, ['skiplock'])
  call.needQuorum()
  const guest = call.world.guests.get(call.vmid)
  if (guest?.node === call.node.name) {
    if (isRunning(guest)) throw serverError(`CT ${guest.vmid} already running`)
    if (isTemplate(guest)) throw serverError('got no worker upid - start worker failed')
    const ha = requestHaPowerAction(call, guest, 'start')
    if (ha !== undefined) return ha
  }
  const { world, node, vmid } = call
  return world.tasks.start(
    { node: node.name, type: 'vzstart', id: String(vmid), authid: call.authid },
    async (worker) => {
      await startContainer(world, world.guest(node.name, vmid, 'lxc'), worker, { debug: call.flag('debug') })
    },
  )
}

function shutdown(call: ApiCall): string {
  const guest = call.lxc()
  needProcess(guest)
  const ha = requestHaPowerAction(call, guest, 'shutdown')
  if (ha !== undefined) return ha
  const options = { seconds: shutdownTimeoutSec(call, guest), force: call.flag('forceStop') }
  return startGuestTask(call, 'vzshutdown', async (worker, other) => {
    await takeFlock(worker, other)
    requireUnlocked(other)
    await shutDownContainer(call.world, other, worker, options)
  })
}

function stop(call: ApiCall): string {
  rejectRootOnlyParams(call, ['skiplock'])
  const guest = call.lxc()
  needProcess(guest)
  const ha = requestHaPowerAction(call, guest, 'stop')
  if (ha !== undefined) return ha
  return startGuestTask(call, 'vzstop', async (worker, other) => {
    if (call.flag('overrule-shutdown')) {
      const seconds = shutdownTimeoutSec(call, other)
      const line = `command 'lxc-stop -n ${other.vmid} --nokill --timeout ${seconds}' failed: received interrupt`
      abortPendingShutdowns(call, worker, 'vzshutdown', line)
    }
    await takeFlock(worker, other)
    if (!call.flag('skiplock') && lockOf(other) !== undefined && lockOf(other) !== 'mounted')
      throw new Error(lockedErrorMessage(other))
    await worker.sleep(1.2)
    handleGuestExit(call.world, other)
  })
}

/** Unlike a VM, a container is killed after the timeout, and a lock only prevents the start that follows. */
function reboot(call: ApiCall): string {
  const guest = call.lxc()
  needProcess(guest, 'VM')
  const options = { seconds: shutdownTimeoutSec(call, guest), force: true }
  return startGuestTask(call, 'vzreboot', async (worker, other) => {
    await takeFlock(worker, other)
    await shutDownContainer(call.world, other, worker, options)
    if (lockOf(other) !== undefined || !call.world.isWritable(call.node)) {
      worker.log('run_buffer: 571 Script exited with status 255')
      worker.log(`lxc_init: 845 Failed to run lxc.hook.pre-start for container "${other.vmid}"`)
      worker.log(`__lxc_start: 2039 Failed to initialize container "${other.vmid}"`)
      throw new Error(`startup for container '${other.vmid}' failed`)
    }
    worker.unlock(other.flock)
    await startContainer(call.world, other, worker)
  })
}

function suspend(call: ApiCall): string {
  needProcess(call.lxc())
  return startGuestTask(call, 'vzsuspend', async () => {
    throw new Error('lxc-checkpoint failed: CRIU is not available')
  })
}

/** Whether `env` is left out for this caller. Before 9.3, PVE refuses the whole call (docs/dev/pve-behaviour.md §3.10). */
function hidesEnv(call: ApiCall, ...sections: readonly Row[]): boolean {
  if (!sections.some((section) => 'env' in section)) return false
  if (!isSince('9.3', call.world)) call.need(`/vms/${call.vmid}`, 'VM.Config.Options')
  return !call.may(`/vms/${call.vmid}`, 'VM.Config.Options')
}

function visibleTo(call: ApiCall, settings: Row): Row {
  const { env: _env, ...others } = settings
  return hidesEnv(call, settings) ? others : settings
}

function pending(call: ApiCall): Row[] {
  const guest = call.lxc()
  const hidden = hidesEnv(call, guest.config, guest.pending) ? ['lxc', 'env'] : ['lxc']
  return [
    ...pendingRows(guest).filter(({ key }) => !hidden.includes(String(key))),
    { key: 'digest', value: configDigestOf(guest) },
  ]
}

function config(call: ApiCall): Row {
  const guest = call.lxc()
  const name = call.text('snapshot')
  if (name !== undefined) {
    const snapshot = guest.snapshots.find((candidate) => candidate.name === name)
    if (!snapshot) throw serverError(`snapshot '${name}' does not exist`)
    return { ...visibleTo(call, withRawLxcPairs(snapshot.config)), digest: configDigestOf(guest) }
  }
  const merged: Row = { ...withRawLxcPairs(guest.config), ...(call.flag('current') ? {} : guest.pending) }
  if (guest.parent !== undefined) merged.parent = guest.parent
  return { ...visibleTo(call, merged), digest: configDigestOf(guest) }
}

/** Validates a container's network card settings (pve-container: src/PVE/LXC/Config.pm, netconf_desc). */
export function checkContainerNetworkCards(set: Row): void {
  for (const [key, value] of Object.entries(set)) {
    const problem = /^net\d+$/.test(key) ? addressFormatError(String(value)) : undefined
    if (problem !== undefined) throw badParamsError({ [key]: problem.replaceAll('@', key) })
  }
}

const needed = ['memory', 'rootfs', 'ostype']
/** Validates a change to a container's configuration (pve-container: src/PVE/LXC/Config.pm, update_pct_config). */
function checkChange(guest: Guest, set: Row, remove: readonly string[]): void {
  const required = remove.find((key) => guest.config[key] !== undefined && needed.includes(key))
  if (required !== undefined) throw serverError(`unable to delete required option '${required}'`)
  if (remove.includes('unprivileged')) throw serverError("unable to delete read-only option: 'unprivileged'")
  if ('unprivileged' in set) throw serverError("unable to modify read-only option: 'unprivileged'")
  if (Number(guest.config.protection ?? 0) !== 1) return
  const removed = remove.find((key) => guest.config[key] !== undefined && /^(?:mp|unused)\d+$/.test(key))
  if (removed !== undefined)
    throw serverError(`can't remove CT ${guest.vmid} drive '${removed}' - protection mode enabled`)
  const changed = Object.keys(set).find((key) => /^(?:mp\d+|rootfs)$/.test(key))
  if (changed !== undefined)
    throw serverError(`can't update CT ${guest.vmid} drive '${changed}' - protection mode enabled`)
}

/**
 * A lock blocks every change and cannot be skipped; only `pct unlock` in a shell removes it. Setting a lock is allowed.
 */
async function put(call: ApiCall): Promise<null> {
  const set = configOf(call)
  const [remove, revert] = [call.list('delete'), call.list('revert')]
  if (Object.keys(set).length + remove.length + revert.length === 0) throw serverError('no options specified')
  checkContainerNetworkCards(set)
  const { lock: _lock, ...judged } = set
  const guest = call.lxc()
  const how = { before: guest.config, unprivileged: Number(guest.config.unprivileged ?? 0) === 1 }
  requireContainerConfigPrivileges(
    call,
    judged,
    [...remove, ...revert].filter((key) => key !== 'lock'),
    how,
  )
  checkDrives(call, set)
  await withFlock(call.world, guest, () => {
    requireUnlocked(guest)
    requireMatchingDigest(call, guest)
    requireWritableConfig(call.world, guest)
    checkChange(guest, set, remove)
    // Unlike for a VM, the whole change is discarded if a container's network card cannot be connected.
    for (const [key, value] of isRunning(guest) ? networkCardsOf(set) : []) {
      const fault = /link_down=1/.test(String(value))
        ? undefined
        : findNetworkCardFault(call.world.node(guest.node), value)
      if (fault) throw badParamsError({ [key]: `unable to hotplug ${key}: ${fault.text}` })
    }
    // New devices are hot-plugged since pve-container 6.0.4.
    const isPlugged = (key: string) =>
      guest.config[key] === undefined && (/^mp\d+$/.test(key) || (/^dev\d+$/.test(key) && call.world.pve !== '8.4'))
    for (const key of isRunning(guest) ? Object.keys(set).filter(isPlugged) : []) {
      const fault = findBindFault(call.world, guest, key, String(set[key]))
      if (fault) throw badParamsError({ [key]: `unable to hotplug ${key}: ${fault}\n` })
      noteBound(guest, key)
    }
    registerOnWrite(call.world, guest)
    for (const key of revert) {
      delete guest.pending[key]
      guest.pendingDelete.delete(key)
    }
    const cardBefore = guest.config.net0
    for (const key of remove) {
      if (guest.config[key] !== undefined && !canHotplugChange(guest, key, null)) guest.pendingDelete.add(key)
      else {
        const value = guest.config[key]
        delete guest.config[key]
        if (/^mp\d+$/.test(key) && value !== undefined) keepAsUnusedDisk(guest, String(value))
      }
    }
    const made = withGeneratedMacs(
      allocateDrives(call, guest, set, () => {}),
      guest.vmid,
    )
    for (const [key, value] of Object.entries(made)) {
      if (!isPlugged(key) && !canHotplugChange(guest, key, value)) guest.pending[key] = value
      else guest.config[key] = value
    }
    replugChangedCard(guest, cardBefore)
    call.world.touch()
  })
  return null
}

function resize(call: ApiCall): string {
  const disk = call.needed('disk')
  call.lxc()
  return startGuestTask(call, 'resize', async (worker, guest) => {
    await takeFlock(worker, guest)
    requireUnlocked(guest)
    const value = guest.config[disk]
    if (value === undefined) throw new Error(`disk '${disk}' does not exist`)
    const drive = parseDrive(disk, value)
    if (drive.storage === undefined) throw new Error(`unable to parse volume ID '${drive.volid}'`)
    if (!call.may(`/storage/${drive.storage}`, 'Datastore.AllocateSpace'))
      throw new Error(`Permission check failed (/storage/${drive.storage}, Datastore.AllocateSpace)`)
    // A plain directory has no size to grow, whereas a ZFS dataset does.
    if (drive.volid.endsWith('.subvol')) throw new Error("can't resize this image format")
    const size = resizedDiskBytes(call.needed('size'), drive.size)
    if (size < drive.size) throw new Error('unable to shrink disk size')
    if (size === drive.size) throw new Error('disk is already at specified size')
    requireWritableConfig(call.world, guest)
    await worker.sleep(1)
    if (disk === 'rootfs' && drive.size > 0) guest.diskUsed *= drive.size / size
    const options = drive.options.split(',').filter((option) => option !== '' && !option.startsWith('size='))
    guest.config[disk] = [drive.volid, ...options, `size=${formatPveSize(size)}`].join()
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
  'GET /nodes/{node}/lxc/{vmid}/pending': pending,
  'PUT /nodes/{node}/lxc/{vmid}/resize': resize,
}
