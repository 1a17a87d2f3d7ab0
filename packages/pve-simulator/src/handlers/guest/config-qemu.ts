import ssh2 from 'ssh2'
import { requireVmConfigPrivileges } from '../../access/guest-permissions.ts'
import { changeConfig, type ConfigChange } from '../../guests/change-config.ts'
import { configDigestOf, requireMatchingDigest } from '../../guests/digest.ts'
import { checkDrives } from '../../guests/drives.ts'
import { requireUnlocked, requireWritableConfig, takeFlock, withFlock } from '../../guests/files.ts'
import { normalizeTags } from '../../guests/tags.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { ApiError, badParamsError, serverError } from '../../protocol/errors.ts'
import { parsePveSize, isRunning, parseDrive, formatPveSize, type Config, type Guest } from '../../world/guest.ts'
import { startGuestTask, rejectRootOnlyParams } from './power-qemu.ts'

type Row = Record<string, unknown>

const notConfig = new Set([
  'node',
  'vmid',
  'digest',
  'delete',
  'revert',
  'skiplock',
  'force',
  'background_delay',
  'import-working-storage',
  'current',
  'snapshot',
])

export const configOf = (call: ApiCall): Config => {
  const result: Config = {}
  for (const [key, value] of Object.entries(call.params)) {
    if (!notConfig.has(key))
      result[key] =
        typeof value === 'boolean'
          ? value
            ? 1
            : 0
          : typeof value === 'number'
            ? value
            : Array.isArray(value)
              ? value.join(',')
              : String(value)
  }
  if (result.tags !== undefined) result.tags = normalizeTags(String(result.tags), call.world.options['tag-style'] ?? '')
  return result
}

const masked = (key: string, value: unknown): unknown => (key === 'cipassword' ? '**********' : value)

/** Pending changes are shown as if they were applied, unless `current` is set. */
function config(call: ApiCall): Row {
  const guest = call.qemu()
  const name = call.text('snapshot')
  const snapshot = name === undefined ? undefined : guest.snapshots.find((candidate) => candidate.name === name)
  if (name !== undefined && !snapshot) throw serverError(`snapshot '${name}' does not exist`)
  const merged: Row = { ...(snapshot?.config ?? guest.config) }
  if (!call.flag('current') && !snapshot) {
    Object.assign(merged, guest.pending)
    for (const key of guest.pendingDelete) delete merged[key]
  }
  if (guest.parent !== undefined && !snapshot) merged.parent = guest.parent
  for (const key of Object.keys(merged)) merged[key] = masked(key, merged[key])
  return { ...merged, digest: configDigestOf(guest) }
}

export function pendingRows(guest: Guest): Row[] {
  const keys = new Set([...Object.keys(guest.config), ...Object.keys(guest.pending)])
  const rows: Row[] = [...keys].map((key) => ({
    key,
    ...(guest.config[key] === undefined ? {} : { value: masked(key, guest.config[key]) }),
    ...(guest.pending[key] === undefined ? {} : { pending: masked(key, guest.pending[key]) }),
    ...(guest.pendingDelete.has(key) ? { delete: 1 } : {}),
  }))
  return guest.parent === undefined ? rows : [...rows, { key: 'parent', value: guest.parent }]
}

function prepare(call: ApiCall): ConfigChange {
  rejectRootOnlyParams(call, ['skiplock'])
  const change = { set: configOf(call), remove: call.list('delete'), revert: call.list('revert') }
  if (Object.keys(change.set).length + change.remove.length + change.revert.length === 0)
    throw serverError('no options specified')
  checkValues(call, change.set)
  requireVmConfigPrivileges(call, change.set, change.remove, call.world.guests.get(call.vmid)?.config)
  checkDrives(call, change.set)
  return change
}

/** Validates an SSH public key as `ssh-keygen -l` does. ssh2 does not know security key types. */
function isKey(line: string): boolean {
  const key = /(?:^|\s)((?:ssh|ecdsa|sk)-\S+\s+[A-Za-z0-9+/=]+)/.exec(line)?.[1] ?? ''
  return key.startsWith('sk-') || !(ssh2.utils.parseKey(key) instanceof Error)
}

function checkValues(call: ApiCall, set: Config): void {
  const keys = set.sshkeys === undefined ? '' : decodeURIComponent(String(set.sshkeys))
  const strange = keys.split('\n').find((line) => line.trim() !== '' && !isKey(line))
  if (strange !== undefined) throw serverError('SSH public key validation error')
  for (const key of call.list('delete'))
    if (set[key] !== undefined)
      throw badParamsError({ delete: `Cannot use '-${key}' and '-delete ${key}' at the same time` })
}

/**
 * PVE logs a configuration change in the cluster log even without a task, with the password hidden (qemu-server:
 * src/PVE/API2/Qemu.pm).
 */
function logged(call: ApiCall, vmid: number, change: ReturnType<typeof prepare>): string {
  const options = [
    ...Object.entries(change.set).map(([key, value]) => `-${key} ${key === 'cipassword' ? '<hidden>' : value}`),
    ...(change.remove.length > 0 ? [`-delete ${change.remove.join(',')}`] : []),
  ]
  const msg = `update VM ${vmid}: ${options.join(' ')}`
  call.world.record(call.node.name, { user: call.authid, msg })
  return msg
}

async function put(call: ApiCall): Promise<null> {
  const change = prepare(call)
  const guest = call.qemu()
  await withFlock(call.world, guest, () => {
    logged(call, guest.vmid, change)
    changeConfig(call, guest, change, () => {})
  })
  return null
}

function post(call: ApiCall): string {
  const change = prepare(call)
  const guest = call.qemu()
  if (!call.flag('skiplock')) requireUnlocked(guest)
  return startGuestTask(call, 'qmconfig', async (worker, other) => {
    await takeFlock(worker, other)
    worker.log(logged(call, other.vmid, change))
    try {
      changeConfig(call, other, change, (line) => worker.log(line))
    } catch (error) {
      throw asWords(error)
    }
  })
}

/** Converts a parameter error to a task's error, which is one string with a line per parameter. */
function asWords(error: unknown): unknown {
  if (!(error instanceof ApiError) || !error.errors) return error
  const lines = Object.entries(error.errors).map(([key, message]) => `${key}: ${message}`)
  return new Error([`${error.status} ${error.message}`, ...lines].join('\n'))
}

function resize(call: ApiCall): string {
  const disk = call.needed('disk')
  rejectRootOnlyParams(call, ['skiplock'])
  call.qemu()
  return startGuestTask(call, 'resize', async (worker, guest) => {
    await takeFlock(worker, guest)
    requireMatchingDigest(call, guest)
    if (!call.flag('skiplock')) requireUnlocked(guest)
    const value = guest.config[disk]
    if (value === undefined) throw new Error(`disk '${disk}' does not exist`)
    const drive = parseDrive(disk, value)
    if (drive.cdrom) throw new Error("you can't resize a cdrom")
    if (!call.may(`/storage/${drive.storage}`, 'Datastore.AllocateSpace'))
      throw new Error(`Permission check failed (/storage/${drive.storage}, Datastore.AllocateSpace)`)
    if (drive.volid.endsWith('.vmdk')) throw new Error("can't resize this image format")
    const size = resizedDiskBytes(call.needed('size'), drive.size)
    if (size < drive.size) throw new Error('shrinking disks is not supported')
    requireWritableConfig(call.world, guest)
    await worker.sleep(0.5)
    if (size > drive.size && isRunning(guest) && !guest.smaller.has(disk)) guest.smaller.set(disk, drive.size)
    if (drive.size > 0) guest.diskUsed *= drive.size / size
    if (size > drive.size && !isRunning(guest)) worker.log('Image resized.')
    guest.config[disk] =
      `${drive.volid},${[...drive.options.split(',').filter((part) => part !== '' && !part.startsWith('size=')), `size=${formatPveSize(size)}`].join(',')}`
    call.world.touch()
  })
}

export const resizedDiskBytes = (text: string, before: number): number =>
  text.startsWith('+') ? before + parsePveSize(text.slice(1)) : parsePveSize(text)

export const qemuConfigHandlers: Handlers = {
  'GET /nodes/{node}/qemu/{vmid}/config': config,
  'PUT /nodes/{node}/qemu/{vmid}/config': put,
  'POST /nodes/{node}/qemu/{vmid}/config': post,
  'GET /nodes/{node}/qemu/{vmid}/pending': (call) => [
    ...pendingRows(call.qemu()),
    { key: 'digest', value: configDigestOf(call.qemu()) },
  ],
  'PUT /nodes/{node}/qemu/{vmid}/resize': resize,
}
