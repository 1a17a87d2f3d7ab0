import type { ApiCall } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { replugChangedCard } from '../symptoms/network.ts'
import { registerOnWrite } from '../world/guest-uid.ts'
import { isRunning, lockOf, parseDrive, formatPveSize, type Config, type Guest } from '../world/guest.ts'
import { requireMatchingDigest } from './digest.ts'
import { allocateDrives, driveKeyPattern } from './drives.ts'
import { requireUnlocked, requireWritableConfig } from './files.ts'
import { canHotplugChange } from './hotplug.ts'
import { withGeneratedMacs } from './macs.ts'
import { findNetworkCardFault } from './network-cards.ts'

export interface ConfigChange {
  readonly set: Config
  readonly remove: readonly string[]
  readonly revert: readonly string[]
}

/**
 * Validates and applies a configuration change under the lock, because the configuration may have changed while waiting
 * for it.
 */
export function changeConfig(call: ApiCall, guest: Guest, change: ConfigChange, log: (line: string) => void): void {
  requireMatchingDigest(call, guest)
  const hibernated = lockOf(guest) === 'suspended' && change.remove.includes('vmstate')
  if (!call.flag('skiplock') && !hibernated) requireUnlocked(guest)
  checkBoot(guest, change.set)
  checkMemory(guest, change.set)
  needNoProtection(guest, change.remove)
  requireWritableConfig(call.world, guest)
  registerOnWrite(call.world, guest)
  if (hibernated)
    for (const key of ['lock', 'runningmachine', 'runningcpu', 'running-nets-host-mtu']) delete guest.config[key]
  for (const key of change.revert) {
    delete guest.pending[key]
    guest.pendingDelete.delete(key)
  }
  const set = withGeneratedMacs(allocateDrives(call, guest, change.set, log), guest.vmid)
  const cardBefore = guest.config.net0
  for (const key of change.remove) {
    if (key.startsWith('unused')) needFree(call, guest, String(guest.config[key] ?? ''))
    removeKey(guest, key, call.flag('force'))
  }
  // A cloud-init drive does not join the boot order.
  const cds = Object.keys(set).filter(
    (key) => /^(?!.*cloudinit).*media=cdrom/.test(String(set[key])) && guest.config[key] === undefined,
  )
  const unplugged = Object.fromEntries(
    Object.entries(set).flatMap(([key, value]) =>
      cannotPlug(call, guest, key, value) ? [[key, notPlugged(guest)]] : [],
    ),
  )
  for (const [key, value] of Object.entries(set)) setKey(guest, key, value, key in unplugged)
  replugChangedCard(guest, cardBefore)
  keepOrder(guest, cds, change.remove)
  call.world.touch()
  if (Object.keys(unplugged).length > 0) throw badParamsError(unplugged)
}

/** The change is saved before the card is plugged in, so after a failure it waits for the next start. */
const cannotPlug = (call: ApiCall, guest: Guest, key: string, value: Config[string]): boolean =>
  /^net\d+$/.test(key) &&
  isRunning(guest) &&
  canHotplugChange(guest, key, value) &&
  findNetworkCardFault(call.world.node(guest.node), value) !== undefined

const notPlugged = ({ vmid }: Guest): string =>
  `hotplug problem - VM ${vmid} qmp command 'netdev_add' failed - network script /usr/libexec/qemu-server/pve-bridge-hotplug failed with status 65280\n`

/** Updates the boot order: a new CD drive goes last, and removed devices are dropped. */
function keepOrder(guest: Guest, added: readonly string[], removed: readonly string[]): void {
  const order = /^order=(.*)$/.exec(String(guest.config.boot ?? ''))?.[1]?.split(';')
  if (!order || added.length + removed.length === 0) return
  const rest = order.filter((key) => !removed.includes(key) && !added.includes(key))
  guest.config.boot = `order=${[...rest, ...added].join(';')}`
}

function checkBoot(guest: Guest, set: Config): void {
  const order = /order=([^,]+)/.exec(String(set.boot ?? ''))?.[1]?.split(';') ?? []
  const missing = order.find((key) => [guest.config, guest.pending, set].every((lines) => lines[key] === undefined))
  if (missing !== undefined) throw serverError(`invalid bootorder: device '${missing}' does not exist'`)
}

/** Protection covers disks, but not settings (qemu-server: src/PVE/API2/Qemu.pm, update_vm_api). */
function needNoProtection(guest: Guest, removed: readonly string[]): void {
  const drive = removed.find(
    (key) => guest.config[key] !== undefined && (driveKeyPattern.test(key) || /^unused\d+$/.test(key)),
  )
  if (drive === undefined || Number(guest.config.protection ?? 0) !== 1) return
  const what = drive.startsWith('unused') ? `unused disk '${String(guest.config[drive])}'` : `drive '${drive}'`
  throw serverError(`can't remove ${what} - protection mode enabled`)
}

/** PVE checks memory and balloon only if one of them is set. */
function checkMemory(guest: Guest, set: Config): void {
  if (set.memory === undefined && set.balloon === undefined) return
  const memory = Number(set.memory ?? guest.config.memory ?? 512)
  const balloon = Number(set.balloon ?? guest.config.balloon ?? 0)
  if (balloon > memory) throw serverError('balloon value too large (must be smaller than assigned memory)')
}

/**
 * Removing an unused disk deletes its volume, unless it belongs to another guest (qemu-server: src/PVE/QemuServer.pm,
 * try_deallocate_drive).
 */
function needFree(call: ApiCall, { vmid, snapshots }: Guest, volid: string): void {
  const { storage } = parseDrive('', volid)
  if (storage === undefined || !new RegExp(`(?:vm|base)-${vmid}-`).test(volid.split('/').at(-1) ?? '')) return
  call.need(`/storage/${storage}`, 'Datastore.AllocateSpace')
  const isHeld = snapshots.some(({ config }) =>
    Object.entries(config).some(([key, value]) => driveKeyPattern.test(key) && String(value).split(',')[0] === volid),
  )
  if (isHeld) throw serverError(`unable to delete '${volid}' - volume is still in use (snapshot?)`)
}

/** `force` also deletes the volume. */
function removeKey(guest: Guest, key: string, force: boolean): void {
  const value = guest.config[key]
  if (value === undefined) {
    delete guest.pending[key]
    return
  }
  if (!canHotplugChange(guest, key, null)) {
    delete guest.pending[key]
    guest.pendingDelete.add(key)
    return
  }
  delete guest.config[key]
  if (driveKeyPattern.test(key) && !force) keepAsUnusedDisk(guest, String(value))
}

/** A detached disk is kept as `unusedN`, unless another guest owns it (qemu-server: vmconfig_register_unused_drive). */
export function keepAsUnusedDisk(guest: Guest, value: string): void {
  const drive = parseDrive('', value)
  if (drive.cdrom || drive.storage === undefined) return
  const [, owner] = /\bvm-(\d+)-[^/]*$/.exec(drive.volid) ?? []
  if (guest.type === 'qemu' && owner !== undefined && Number(owner) !== guest.vmid) return
  const free = Array.from({ length: 256 }, (_, index) => `unused${index}`).find(
    (key) => guest.config[key] === undefined,
  )
  if (free !== undefined) guest.config[free] = drive.volid
}

function setKey(guest: Guest, key: string, value: Config[string], waits = false): void {
  guest.pendingDelete.delete(key)
  if (waits || !canHotplugChange(guest, key, value)) {
    if (guest.config[key] === value) delete guest.pending[key]
    else guest.pending[key] = value
    return
  }
  delete guest.pending[key]
  if (driveKeyPattern.test(key)) attach(guest, key, value)
  else guest.config[key] = value
}

function attach(guest: Guest, key: string, value: Config[string]): void {
  const drive = parseDrive(key, value)
  const before = guest.config[key]
  const unused = Object.entries(guest.config).find(
    ([other, volid]) => other.startsWith('unused') && volid === drive.volid,
  )?.[0]
  if (unused !== undefined) delete guest.config[unused]
  const old = before === undefined ? undefined : parseDrive(key, before)
  if (old && old.volid !== drive.volid) keepAsUnusedDisk(guest, String(before))
  const size =
    drive.size > 0 || drive.volid === 'none' ? undefined : old?.volid === drive.volid ? old.size : 32 * 1024 ** 3
  guest.config[key] = size === undefined || drive.cdrom ? value : `${value},size=${formatPveSize(size)}`
}
