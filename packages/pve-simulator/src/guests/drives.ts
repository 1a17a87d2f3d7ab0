import { requireVolumeAccess } from '../access/guest-permissions.ts'
import type { ApiCall } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { isCloudInitVolume, drivesOf, parseDrive, formatPveSize, type Config, type Guest } from '../world/guest.ts'
import { addUsedBytes, isFileBased, type Storage, allowsContent } from '../world/storage.ts'
import { formatOfFile, qemuImgCreateOutput, isStorageFull, nextVolumeName, volumePath } from './files.ts'
import { checkImportSource, importSourceSize } from './import-source.ts'

const gib = 1024 ** 3

export const driveKeyPattern = /^(?:(?:scsi|virtio|sata|ide|efidisk|tpmstate|mp)\d+|rootfs)$/

interface NewDrive {
  readonly key: string
  readonly storage: string
  readonly size: string
  readonly options: readonly string[]
  readonly importFrom: string | undefined
}

function parseNewDrive(key: string, value: string): NewDrive | undefined {
  const [first = '', ...options] = value.split(',')
  const [, storage, size] = /^(?:file=|volume=)?([a-zA-Z][\w.-]*):(\d+(?:\.\d+)?|cloudinit)$/.exec(first) ?? []
  const importFrom = options.find((part) => part.startsWith('import-from='))?.slice(12)
  if (storage === undefined || size === undefined) return undefined
  return { key, storage, size, importFrom, options: options.filter((part) => !part.startsWith('import-from=')) }
}

/** Checks drives before any volume is created: unknown storages, contradictory sizes, sources without access. */
export function checkDrives(call: ApiCall, config: Config): void {
  for (const [key, value] of Object.entries(config)) {
    if (!driveKeyPattern.test(key)) continue
    const text = String(value)
    const source = /import-from=([^,]+)/.exec(text)?.[1]
    const newDrive = parseNewDrive(key, text)
    if (source?.startsWith('/') && call.authid !== 'root@pam')
      throw serverError('Only root can pass arbitrary filesystem paths. at /usr/share/perl5/PVE/Storage.pm line 651.')
    if (source !== undefined && newDrive?.size !== '0')
      throw badParamsError({ [key]: "'import-from' requires special syntax - use <storage ID>:0,import-from=<source>" })
    if (newDrive) checkStorage(call, newDrive)
    else if (!/^(?:file=|volume=)?(?:none|cdrom)?(?:,|$)/.test(text)) checkVolume(call, key, text)
    if (source !== undefined && !source.startsWith('/')) checkImportSource(call, key, source)
  }
}

function checkStorage(call: ApiCall, newDrive: NewDrive): void {
  const storage = call.world.storage(newDrive.storage)
  if (storage.disabled) throw serverError(`storage '${storage.id}' is disabled`)
  if (newDrive.size === 'cloudinit') return
  call.need(`/storage/${storage.id}`, 'Datastore.AllocateSpace')
  if (/^(?:rootfs|mp\d+)$/.test(newDrive.key)) {
    if (!allowsContent(storage, 'rootdir'))
      throw badParamsError({ storage: `storage '${storage.id}' does not support container directories` })
  } else if (!allowsContent(storage, 'images'))
    throw badParamsError({ storage: `storage '${storage.id}' does not support vm images` })
}

/** Checks access to an existing disk or ISO image (qemu-server: src/PVE/API2/Qemu.pm, check_storage_access). */
function checkVolume(call: ApiCall, key: string, text: string): void {
  const { volid, storage, cdrom } = parseDrive(key, text)
  if (/^(?:rootfs|mp\d+)$/.test(key) && storage === undefined) return
  requireVolumeAccess(call, volid)
  if (storage === undefined) return
  call.world.storage(storage)
  if (/:iso\//.test(volid) && !cdrom)
    throw badParamsError({ [key]: "explicit 'media=cdrom' is required for iso images" })
  if (/:(?:vztmpl|backup|snippets|import)\//.test(volid))
    throw badParamsError({ [key]: "content type needs to be 'images' or 'iso'" })
}

/** Creates the requested volumes and returns the drive strings as PVE stores them. */
export function allocateDrives(
  call: ApiCall,
  guest: Pick<Guest, 'vmid' | 'config' | 'type' | 'node'>,
  config: Config,
  log: (line: string) => void,
): Config {
  const result: Config = {}
  for (const [key, value] of Object.entries(config)) {
    const newDrive = driveKeyPattern.test(key) ? parseNewDrive(key, String(value)) : undefined
    result[key] = newDrive ? allocate(call, { ...guest, config: { ...guest.config, ...result } }, newDrive, log) : value
  }
  return result
}

function allocate(
  call: ApiCall,
  guest: Pick<Guest, 'vmid' | 'config' | 'type' | 'node'>,
  newDrive: NewDrive,
  log: (line: string) => void,
): string {
  const storage = call.world.storage(newDrive.storage)
  if (newDrive.size === 'cloudinit') {
    const drive = cloudInitDrive(storage, guest, newDrive)
    const made = drive.split(',')[0] ?? ''
    announce(storage, made, 4 * 1024 ** 2, { format: 'qcow2', full: false, log })
    log(`${newDrive.key}: successfully created disk '${drive}'`)
    return drive
  }
  // A copy keeps the format of its source (qemu-server: src/PVE/QemuServer.pm, resolve_dst_disk_format).
  const format =
    newDrive.options.find((part) => part.startsWith('format='))?.slice(7) ?? formatOfFile(newDrive.importFrom ?? '')
  if (guest.type === 'lxc' && Number(newDrive.size) === 0 && storage.type === 'dir')
    return `${storage.id}:${guest.vmid}/subvol-${guest.vmid}-disk-0.subvol,size=0T`
  const volid = nextVolumeName(storage, guest, format)
  const bytes =
    newDrive.importFrom === undefined
      ? Math.round(Number(newDrive.size) * gib)
      : importSourceSize(call, newDrive.importFrom, log)
  if (newDrive.importFrom !== undefined) log(`create full clone of drive (${newDrive.importFrom})`)
  if (guest.type === 'qemu') announce(storage, volid, bytes, { format, full: isStorageFull(storage, guest.node), log })
  addUsedBytes(storage, guest.node, storage.type === 'dir' && format === 'raw' ? 0 : Math.floor(bytes * 0.05))
  if (newDrive.importFrom !== undefined) {
    log(`allocated target volume '${volid}'`)
    log(`transferred 0.0 B of ${formatBytes(bytes)} (0.00%)`)
    log(`transferred ${formatBytes(bytes)} of ${formatBytes(bytes)} (100.00%)`)
  }
  const options = newDrive.options.filter((part) => !part.startsWith('format='))
  // The firmware of PVE 9.2 comes with the certificates of 2023 (qemu-server: src/PVE/QemuServer/OVMF.pm).
  if (options.includes('pre-enrolled-keys=1') && newDrive.importFrom === undefined && call.world.pve !== '8.4')
    options.push('ms-cert=2023k')
  const text = [volid, ...options, `size=${formatPveSize(bytes)}`].join(',')
  if (guest.type === 'qemu') log(`${newDrive.key}: successfully created disk '${text}'`)
  return text
}

function announce(
  storage: Storage,
  volid: string,
  bytes: number,
  how: { format: string | undefined; full: boolean; log: (line: string) => void },
): void {
  if (storage.type === 'lvmthin' || storage.type === 'lvm')
    return how.log(`  Logical volume "${volid.split(':')[1] ?? ''}" created.`)
  if (!isFileBased(storage)) return
  const format = how.format ?? 'raw'
  const path = volumePath(storage, volid)
  how.log(qemuImgCreateOutput(path, format, bytes))
  if (how.full && format === 'qcow2')
    throw new Error(`unable to create image: qemu-img: ${path}: Could not write qcow2 header: No space left on device`)
}

function cloudInitDrive(storage: Storage, guest: Pick<Guest, 'vmid' | 'config'>, newDrive: NewDrive): string {
  const there = drivesOf(guest.config).find((drive) => isCloudInitVolume(drive.volid))
  if (there && there.key !== newDrive.key)
    throw serverError(`${newDrive.key} - cloud-init drive is already attached at '${there.key}'`)
  const name = isFileBased(storage) ? `${guest.vmid}/vm-${guest.vmid}-cloudinit.qcow2` : `vm-${guest.vmid}-cloudinit`
  return `${storage.id}:${name},media=cdrom`
}

/** Whether the disk's source image has a guest agent; undefined if the image is unknown. */
export function sourceImageHasAgent(call: ApiCall, config: Config): boolean | undefined {
  const source = Object.values(config).flatMap((value) => /import-from=([^,]+)/.exec(String(value))?.[1] ?? [])[0]
  const [id = '', name = ''] = (source ?? '').split(/:(.*)/)
  return call.world.storages.get(id)?.volumes.find((volume) => volume.name === name)?.image?.agent
}

const sizes = ['B', 'KiB', 'MiB', 'GiB', 'TiB']

export function formatBytes(bytes: number): string {
  let value = bytes
  let unit = 0
  while (value >= 1024 && unit < 4) {
    value /= 1024
    unit += 1
  }
  return `${value.toFixed(1)} ${sizes[unit] ?? ''}`
}
