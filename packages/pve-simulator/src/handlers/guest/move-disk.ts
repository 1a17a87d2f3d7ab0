import { keepAsUnusedDisk } from '../../guests/change-config.ts'
import { requireMatchingDigest } from '../../guests/digest.ts'
import { allocateDrives, checkDrives } from '../../guests/drives.ts'
import { formatOfFile, requireUnlocked, requireWritableConfig, takeFlock } from '../../guests/files.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { badParamsError, serverError } from '../../protocol/errors.ts'
import { isRunning, parseDrive, formatPveSize, type Guest } from '../../world/guest.ts'
import { allowsContent } from '../../world/storage.ts'
import { startGuestTask } from './power-qemu.ts'

/** Moves a disk to another storage; for a VM, also while it runs (qemu-server: src/PVE/API2/Qemu.pm, move_vm_disk). */
function move(call: ApiCall, kind: Guest['type']): string {
  const [key, storage] = [call.needed(kind === 'lxc' ? 'volume' : 'disk'), call.needed('storage')]
  const guest = kind === 'lxc' ? call.lxc() : call.qemu()
  checkDrives(call, { [key]: `${storage}:1` })
  if (kind === 'qemu') {
    requireMatchingDigest(call, guest)
    check(call, guest, key, storage)
  }
  return startGuestTask(call, kind === 'lxc' ? 'move_volume' : 'qmmove', async (worker, other) => {
    await takeFlock(worker, other)
    requireUnlocked(other)
    if (kind === 'lxc' && isRunning(other)) throw new Error('cannot move volumes of a running container')
    const before = check(call, other, key, storage)
    requireWritableConfig(call.world, other)
    const gib = before.size / 1024 ** 3
    for (let percent = 0; percent <= 100; percent += 25) {
      worker.log(`transferred ${((gib * percent) / 100).toFixed(1)} GiB of ${gib.toFixed(1)} GiB (${percent}.00%)`)
      await worker.sleep(0.5)
    }
    const options = before.options.split(',').filter((part) => part !== '' && !part.startsWith('size='))
    const format = guest.type === 'lxc' ? 'raw' : (call.text('format') ?? formatOfFile(before.volid) ?? 'raw')
    // Only the line of an attached disk allocates a volume.
    const isUnused = key.startsWith('unused')
    const slot = isUnused ? 'scsi30' : key
    const change = { [slot]: [`${storage}:${gib}`, ...options, `format=${format}`].join(',') }
    const made = allocateDrives(call, other, change, (text) => worker.log(text))[slot]
    const line = String(made).replace(/size=[^,]*/, `size=${formatPveSize(before.size)}`)
    other.config[key] = isUnused ? parseDrive(slot, line).volid : line
    if (!call.flag('delete')) keepAsUnusedDisk(other, before.volid)
    call.world.touch()
  })
}

function check(call: ApiCall, guest: Guest, key: string, storage: string) {
  const value = guest.config[key]
  if (value === undefined) throw serverError(`disk '${key}' does not exist`)
  const drive = parseDrive(key, value)
  if (drive.cdrom && !drive.volid.includes('-cloudinit')) throw serverError("you can't move a cdrom")
  if (guest.type === 'lxc' && key.startsWith('unused'))
    throw serverError(`cannot move volume '${key}', only configured volumes can be moved to another storage`)
  if (drive.storage === undefined) throw serverError(`unable to parse volume ID '${drive.volid}'`)
  const format = call.text('format')
  const isSame = format === undefined || format === formatOfFile(drive.volid)
  if (drive.storage === storage && isSame && guest.type === 'qemu')
    throw serverError("you can't move to the same storage with same format")
  const kept = guest.snapshots.some(({ config }) => String(config[key] ?? '').startsWith(drive.volid))
  if (kept && call.flag('delete'))
    throw serverError(
      `you can't move a ${guest.type === 'lxc' ? 'volume' : 'disk'} with snapshots and delete the source`,
    )
  if (!allowsContent(call.world.storage(storage), guest.type === 'lxc' ? 'rootdir' : 'images'))
    throw badParamsError({
      storage: `storage '${storage}' does not support ${guest.type === 'lxc' ? 'container' : 'vm'} images`,
    })
  return drive
}

export const moveDiskHandlers: Handlers = {
  'POST /nodes/{node}/qemu/{vmid}/move_disk': (call) => move(call, 'qemu'),
  'POST /nodes/{node}/lxc/{vmid}/move_volume': (call) => move(call, 'lxc'),
}
