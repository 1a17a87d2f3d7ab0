import { configDigestOf } from '../../guests/digest.ts'
import { requireDisksExist, requireUnlocked, requireWritableConfig, takeFlock } from '../../guests/files.ts'
import { handleGuestExit, handleGuestStart, holdFlock, isAgentResponsive } from '../../guests/power.ts'
import {
  requireNewestSnapshot,
  requireNoHold,
  requireNotReplicationBase,
  requireSnapshotSupport,
  recordRollback,
} from '../../guests/snapshot-limits.ts'
import { clearLock, setLock } from '../../guests/start.ts'
import { guestSupportsFeature } from '../../guests/volume-features.ts'
import type { ApiCall, Handler, Handlers } from '../../protocol/context.ts'
import { serverError } from '../../protocol/errors.ts'
import type { TaskWorker } from '../../tasks/task.ts'
import { registrationOf, withRegistration } from '../../world/guest-uid.ts'
import { maxMemory, drivesOf, isAgentEnabled, isRunning, nameOf, type Guest, type Snapshot } from '../../world/guest.ts'
import { isSince } from '../../world/pve-versions.ts'
import { startGuestTask } from './power-qemu.ts'
import { keepAsUnusedDisk } from '../../guests/change-config.ts'

type Row = Record<string, unknown>
type Kind = Guest['type']

const guestOf = (call: ApiCall, kind: Kind): Guest => (kind === 'lxc' ? call.lxc() : call.qemu())
const prefix = (kind: Kind): string => (kind === 'lxc' ? 'vz' : 'qm')

const list =
  (kind: Kind): Handler =>
  (call) => {
    const guest = guestOf(call, kind)
    const rows: Row[] = guest.snapshots.map((snapshot) => ({
      name: snapshot.name,
      description: snapshot.description,
      snaptime: snapshot.snaptime,
      ...(kind === 'qemu' ? { vmstate: snapshot.vmstate ? 1 : 0 } : {}),
      ...(snapshot.parent === undefined ? {} : { parent: snapshot.parent }),
      ...(snapshot.snapstate === undefined ? {} : { snapstate: snapshot.snapstate }),
    }))
    const current: Row = {
      name: 'current',
      description: 'You are here!',
      digest: configDigestOf(guest),
      running: isRunning(guest) ? 1 : 0,
    }
    if (guest.parent !== undefined) current.parent = guest.parent
    return [...rows, current]
  }

function needFeature(call: ApiCall, guest: Guest): void {
  if (!guestSupportsFeature(call.world, guest, 'snapshot')) throw new Error('snapshot feature is not available')
}

const create =
  (kind: Kind): Handler =>
  (call) => {
    const { config } = guestOf(call, kind)
    const name = call.needed('snapname')
    const shared = Object.keys(config).some((key) => /^virtiofs\d+$/.test(key))
    if (call.flag('vmstate') && shared)
      throw serverError('Cannot live-migrate, snapshot (with RAM), or hibernate a VM with: virtiofs')
    const reserved =
      kind === 'qemu' ? (name.toLowerCase() === 'pending' ? 'pending' : null) : name === 'vzdump' ? name : null
    if (name === 'current' || reserved !== null)
      throw serverError(`unable to use snapshot name '${reserved ?? name}' (reserved name)`)
    return startGuestTask(call, `${prefix(kind)}snapshot`, (worker, guest) => makeSnapshot(call, guest, worker, name))
  }

/**
 * Whether a setting is not part of snapshots, and so survives a rollback (pve-guest-common: src/PVE/AbstractConfig.pm,
 * __snapshot_apply_config).
 */
const isKeptAtRollback = (key: string): boolean => key === 'description' || /^unused\d+$/.test(key)

/** Snapshots of guests with this name fail at the last disk, so that failures can be tested. */
const neverSaved = 'fails-to-snapshot'

/** PVE saves these settings with a VM's memory, so that it can resume on an identical machine. */
const runningState = {
  runningmachine: 'pc-i440fx-10.0+pve1',
  runningcpu: 'qemu64',
  'running-nets-host-mtu': 'net0=1500',
}

async function makeSnapshot(call: ApiCall, guest: Guest, worker: TaskWorker, name: string): Promise<void> {
  const { world } = call
  await takeFlock(worker, guest)
  requireUnlocked(guest)
  if (Number(guest.config.template ?? 0) === 1) throw new Error("you can't take a snapshot if it's a template")
  if (guest.snapshots.some((snapshot) => snapshot.name === name))
    throw new Error(`snapshot name '${name}' already used`)
  needFeature(call, guest)
  requireDisksExist(world, guest)
  requireSnapshotSupport(world, guest, name)
  const withMemory = call.flag('vmstate') && isRunning(guest) && guest.type === 'qemu'
  const device = Object.keys(guest.config).find((key) => /^hostpci\d+$/.test(key))
  if (withMemory && device !== undefined)
    throw new Error(
      `VM ${guest.vmid} qmp command 'savevm-start' failed - ${device}: VFIO migration is not supported in kernel`,
    )
  setLock(world, guest, 'snapshot')
  const made: Snapshot = {
    name,
    description: call.text('description') ?? '',
    snaptime: world.seconds(),
    vmstate: withMemory,
    parent: guest.parent,
    snapstate: 'prepare',
    config: {
      ...Object.fromEntries(Object.entries(guest.config).filter(([key]) => key !== 'lock' && !isKeptAtRollback(key))),
      ...(withMemory && runningState),
    },
    system: guest.system,
  }
  guest.snapshots.push(made)
  worker.unlock(guest.flock)
  await describe(call, guest, worker, made)
  await takeFlock(worker, guest)
  const disk = nameOf(guest).startsWith(neverSaved)
    ? drivesOf(guest.config).findLast((drive) => !drive.cdrom)
    : undefined
  if (disk) {
    // PVE removes what it has made so far (pve-guest-common: src/PVE/AbstractConfig.pm, snapshot_create).
    worker.log('snapshot create failed: starting cleanup')
    guest.snapshots = guest.snapshots.filter((snapshot) => snapshot !== made)
    clearLock(world, guest)
    const volume = disk.volid.split(':')[1] ?? disk.volid
    throw new Error(
      `lvcreate snapshot 'pve/snap_${volume}_${name}' error:   Cannot create new thin volume, free space in thin pool pve/data reached threshold.`,
    )
  }
  made.snapstate = undefined
  guest.parent = name
  clearLock(world, guest)
}

async function describe(call: ApiCall, guest: Guest, worker: TaskWorker, made: Snapshot): Promise<void> {
  if (made.vmstate) {
    worker.log(
      `Formatting '/var/lib/vz/images/${guest.vmid}/vm-${guest.vmid}-state-${made.name}.raw', fmt=raw size=591396864 preallocation=off`,
    )
    worker.log("saving VM state and RAM using storage 'local'")
    const seconds = Math.min(20, Math.ceil(maxMemory(guest) / (300 * 1024 ** 2)))
    for (let second = 0; second < seconds; second += 1) {
      worker.log(`${(second * 300 + 2.26).toFixed(2)} MiB in ${second}s`)
      await worker.sleep(1)
    }
    worker.log(`completed saving the VM state in ${seconds}s, saved ${(seconds * 300).toFixed(2)} MiB`)
  } else if (guest.type === 'qemu' && isRunning(guest)) {
    const text = isAgentEnabled(guest.config)
      ? isAgentResponsive(call.world, guest)
        ? undefined
        : 'agent configured but not running?'
      : 'disabled in VM options'
    if (text !== undefined) worker.log(`skipping guest filesystem freeze - ${text}`)
  }
  guest.frozen = !made.vmstate && guest.type === 'qemu' && isAgentResponsive(call.world, guest)
  call.world.scheduler.after(1, () => (guest.frozen = false))
  await worker.sleep(1)
  for (const drive of drivesOf(guest.config).filter(
    (candidate) => !candidate.cdrom && !candidate.key.startsWith('unused'),
  )) {
    worker.log(`snapshotting 'drive-${drive.key}' (${drive.volid})`)
    if (drive.volid.endsWith('.qcow2') && isRunning(guest)) worker.log('internal qemu snapshot')
  }
}

const remove =
  (kind: Kind): Handler =>
  (call) => {
    guestOf(call, kind)
    const name = call.needed('snapname')
    return startGuestTask(call, `${prefix(kind)}delsnapshot`, async (worker, guest) => {
      await takeFlock(worker, guest)
      const snapshot = guest.snapshots.find((candidate) => candidate.name === name)
      if (!snapshot) throw new Error(`snapshot '${name}' does not exist`)
      if (!call.flag('force')) {
        requireUnlocked(guest)
        requireNotReplicationBase(call.world, guest, name)
      }
      setLock(call.world, guest, 'snapshot-delete')
      snapshot.snapstate = 'delete'
      worker.unlock(guest.flock)
      await worker.sleep(2)
      if (!call.flag('force')) requireNoHold(call.world, guest, name)
      for (const candidate of guest.snapshots) if (candidate.parent === name) candidate.parent = snapshot.parent
      if (guest.parent === name) guest.parent = snapshot.parent
      guest.snapshots = guest.snapshots.filter((candidate) => candidate !== snapshot)
      clearLock(call.world, guest)
    })
  }

/** Since PVE 9.3, a rollback that leaves a running guest stopped, or the reverse, counts as a power action. */
function requirePowerPrivilege(call: ApiCall, guest: Guest, name: string): void {
  const starts = call.flag('start') || guest.snapshots.some((snapshot) => snapshot.name === name && snapshot.vmstate)
  if (isSince('9.3', call.world) && starts !== isRunning(guest)) call.need(`/vms/${guest.vmid}`, 'VM.PowerMgmt')
}

const rollback =
  (kind: Kind): Handler =>
  (call) => {
    const name = call.needed('snapname')
    requirePowerPrivilege(call, guestOf(call, kind), name)
    return startGuestTask(call, `${prefix(kind)}rollback`, async (worker, guest) => {
      await takeFlock(worker, guest)
      const snapshot = guest.snapshots.find((candidate) => candidate.name === name)
      if (!snapshot) throw new Error(`snapshot '${name}' does not exist`)
      requireUnlocked(guest)
      requireNewestSnapshot(call.world, guest, snapshot)
      if (snapshot.snapstate !== undefined)
        throw new Error(`unable to rollback to incomplete snapshot (snapstate = ${snapshot.snapstate})`)
      recordRollback(call.world, guest, name)
      setLock(call.world, guest, 'rollback')
      const wasRunning = isRunning(guest)
      guest.busy = wasRunning
      await worker.sleep(0.4)
      handleGuestExit(call.world, guest)
      await worker.sleep(1)
      // A detached disk that the snapshot has is attached again, and no longer listed as unused.
      const attached = new Set(drivesOf(snapshot.config).map(({ volid }) => volid))
      const kept = Object.entries(guest.config).filter(
        ([key, value]) => isKeptAtRollback(key) && !attached.has(String(value)),
      )
      const newer = drivesOf(guest.config).filter(({ key, volid }) => !isKeptAtRollback(key) && !attached.has(volid))
      guest.config = withRegistration({ ...Object.fromEntries(kept), ...snapshot.config }, registrationOf(guest.config))
      for (const { cdrom, volid } of newer) if (!cdrom) keepAsUnusedDisk(guest, volid)
      for (const key of Object.keys(runningState)) delete guest.config[key]
      guest.system = snapshot.system
      guest.pending = {}
      guest.pendingDelete.clear()
      guest.parent = name
      clearLock(call.world, guest)
      if (!snapshot.vmstate && !call.flag('start')) return
      worker.log("netdev net0: using 'host_mtu=1500' for migration compat")
      handleGuestStart(call.world, guest)
      worker.unlock(guest.flock)
      // The clean-up of the old QEMU process waits, because the new one is running.
      if (kind === 'qemu' && wasRunning) holdFlock(call.world, guest, 30)
    })
  }

function snapshotOf(call: ApiCall, kind: Kind): Snapshot {
  const name = call.needed('snapname')
  const snapshot = guestOf(call, kind).snapshots.find((candidate) => candidate.name === name)
  if (!snapshot) throw serverError(`snapshot '${name}' does not exist`)
  return snapshot
}

const describeAgain =
  (kind: Kind): Handler =>
  (call) => {
    const guest = guestOf(call, kind)
    const snapshot = snapshotOf(call, kind)
    requireWritableConfig(call.world, guest)
    snapshot.description = call.text('description') ?? ''
    return null
  }

const ofKind = (kind: Kind): Handlers => {
  const path = `/nodes/{node}/${kind}/{vmid}/snapshot`
  return {
    [`GET ${path}`]: list(kind),
    [`POST ${path}`]: create(kind),
    [`GET ${path}/{snapname}`]: () => [{ cmd: 'rollback' }, { cmd: 'config' }],
    [`DELETE ${path}/{snapname}`]: remove(kind),
    [`GET ${path}/{snapname}/config`]: (call) => ({
      ...snapshotOf(call, kind).config,
      snaptime: snapshotOf(call, kind).snaptime,
    }),
    [`PUT ${path}/{snapname}/config`]: describeAgain(kind),
    [`POST ${path}/{snapname}/rollback`]: rollback(kind),
  }
}

export const snapshotHandlers: Handlers = { ...ofKind('qemu'), ...ofKind('lxc') }
