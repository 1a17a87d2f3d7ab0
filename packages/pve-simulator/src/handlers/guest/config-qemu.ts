import ssh2 from 'ssh2'
import { needMachineRights } from '../../access/guest-rights.ts'
import { changeConfig, type ConfigChange } from '../../guests/change-config.ts'
import { digestOf, needDigest } from '../../guests/digest.ts'
import { checkDrives } from '../../guests/drives.ts'
import { needUnlocked, needWritable, takeFlock, withFlock } from '../../guests/files.ts'
import { storedTags } from '../../guests/tags.ts'
import type { Call, Handlers } from '../../protocol/context.ts'
import { ApiError, badParams, failure } from '../../protocol/errors.ts'
import { bytesOf, isRunning, parseDrive, sizeText, type Config, type Guest } from '../../world/guest.ts'
import { guestTask, refuseRootOnly } from './power-qemu.ts'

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

export const configOf = (call: Call): Config => {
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
  if (result.tags !== undefined) result.tags = storedTags(String(result.tags), call.world.options['tag-style'] ?? '')
  return result
}

const masked = (key: string, value: unknown): unknown => (key === 'cipassword' ? '**********' : value)

/** Pending changes are shown as if they were applied, unless `current` is set. */
function config(call: Call): Row {
  const guest = call.qemu()
  const name = call.text('snapshot')
  const snapshot = name === undefined ? undefined : guest.snapshots.find((one) => one.name === name)
  if (name !== undefined && !snapshot) throw failure(`snapshot '${name}' does not exist`)
  const merged: Row = { ...(snapshot?.config ?? guest.config) }
  if (!call.flag('current') && !snapshot) {
    Object.assign(merged, guest.pending)
    for (const key of guest.pendingDelete) delete merged[key]
  }
  if (guest.parent !== undefined && !snapshot) merged.parent = guest.parent
  for (const key of Object.keys(merged)) merged[key] = masked(key, merged[key])
  return { ...merged, digest: digestOf(guest) }
}

export function pendingRows(guest: Guest): Row[] {
  const keys = new Set([...Object.keys(guest.config), ...Object.keys(guest.pending)])
  return [...keys].map((key) => ({
    key,
    ...(guest.config[key] === undefined ? {} : { value: masked(key, guest.config[key]) }),
    ...(guest.pending[key] === undefined ? {} : { pending: masked(key, guest.pending[key]) }),
    ...(guest.pendingDelete.has(key) ? { delete: 1 } : {}),
  }))
}

function prepare(call: Call): ConfigChange {
  refuseRootOnly(call, ['skiplock'])
  const change = { set: configOf(call), remove: call.list('delete'), revert: call.list('revert') }
  if (Object.keys(change.set).length + change.remove.length + change.revert.length === 0)
    throw failure('no options specified')
  checkValues(call, change.set)
  needMachineRights(call, change.set, change.remove, call.world.guests.get(call.vmid)?.config)
  checkDrives(call, change.set)
  return change
}

/** Validates an SSH public key as `ssh-keygen -l` does. ssh2 does not know security key types. */
function isKey(line: string): boolean {
  const key = /(?:^|\s)((?:ssh|ecdsa|sk)-\S+\s+[A-Za-z0-9+/=]+)/.exec(line)?.[1] ?? ''
  return key.startsWith('sk-') || !(ssh2.utils.parseKey(key) instanceof Error)
}

function checkValues(call: Call, set: Config): void {
  const keys = set.sshkeys === undefined ? '' : decodeURIComponent(String(set.sshkeys))
  const strange = keys.split('\n').find((line) => line.trim() !== '' && !isKey(line))
  if (strange !== undefined) throw failure('SSH public key validation error')
  for (const key of call.list('delete'))
    if (set[key] !== undefined)
      throw badParams({ delete: `Cannot use '-${key}' and '-delete ${key}' at the same time` })
}

/**
 * PVE logs a configuration change in the cluster log even without a task, with the password hidden (qemu-server:
 * src/PVE/API2/Qemu.pm).
 */
function logged(call: Call, vmid: number, wish: ReturnType<typeof prepare>): string {
  const options = [
    ...Object.entries(wish.set).map(([key, value]) => `-${key} ${key === 'cipassword' ? '<hidden>' : value}`),
    ...(wish.remove.length > 0 ? [`-delete ${wish.remove.join(',')}`] : []),
  ]
  const msg = `update VM ${vmid}: ${options.join(' ')}`
  call.world.record(call.node.name, { user: call.authid, msg })
  return msg
}

async function put(call: Call): Promise<null> {
  const wish = prepare(call)
  const guest = call.qemu()
  await withFlock(call.world, guest, () => {
    logged(call, guest.vmid, wish)
    changeConfig(call, guest, wish, () => {})
  })
  return null
}

function post(call: Call): string {
  const wish = prepare(call)
  const guest = call.qemu()
  if (!call.flag('skiplock')) needUnlocked(guest)
  return guestTask(call, 'qmconfig', async (worker, one) => {
    await takeFlock(worker, one)
    worker.log(logged(call, one.vmid, wish))
    try {
      changeConfig(call, one, wish, (line) => worker.log(line))
    } catch (error) {
      throw asWords(error)
    }
  })
}

/** Converts a parameter error to a task's error, which is one string with a line per parameter. */
function asWords(error: unknown): unknown {
  if (!(error instanceof ApiError) || !error.errors) return error
  const lines = Object.entries(error.errors).map(([key, words]) => `${key}: ${words}`)
  return new Error([`${error.status} ${error.message}`, ...lines].join('\n'))
}

function resize(call: Call): string {
  const disk = call.needed('disk')
  refuseRootOnly(call, ['skiplock'])
  call.qemu()
  return guestTask(call, 'resize', async (worker, guest) => {
    await takeFlock(worker, guest)
    needDigest(call, guest)
    if (!call.flag('skiplock')) needUnlocked(guest)
    const value = guest.config[disk]
    if (value === undefined) throw new Error(`disk '${disk}' does not exist`)
    const drive = parseDrive(disk, value)
    if (drive.cdrom) throw new Error("you can't resize a cdrom")
    if (!call.may(`/storage/${drive.storage}`, 'Datastore.AllocateSpace'))
      throw new Error(`Permission check failed (/storage/${drive.storage}, Datastore.AllocateSpace)`)
    if (drive.volid.endsWith('.vmdk')) throw new Error("can't resize this image format")
    const size = newSize(call.needed('size'), drive.size)
    if (size < drive.size) throw new Error('shrinking disks is not supported')
    needWritable(call.world, guest)
    await worker.sleep(0.5)
    if (size > drive.size && isRunning(guest) && !guest.smaller.has(disk)) guest.smaller.set(disk, drive.size)
    if (size > drive.size && !isRunning(guest)) worker.log('Image resized.')
    guest.config[disk] =
      `${drive.volid},${[...drive.options.split(',').filter((part) => part !== '' && !part.startsWith('size=')), `size=${sizeText(size)}`].join(',')}`
    call.world.touch()
  })
}

export const newSize = (text: string, before: number): number =>
  text.startsWith('+') ? before + bytesOf(text.slice(1)) : bytesOf(text)

export const qemuConfigHandlers: Handlers = {
  'GET /nodes/{node}/qemu/{vmid}/config': config,
  'PUT /nodes/{node}/qemu/{vmid}/config': put,
  'POST /nodes/{node}/qemu/{vmid}/config': post,
  'GET /nodes/{node}/qemu/{vmid}/pending': (call) => [
    ...pendingRows(call.qemu()),
    { key: 'digest', value: digestOf(call.qemu()) },
  ],
  'PUT /nodes/{node}/qemu/{vmid}/resize': resize,
}
