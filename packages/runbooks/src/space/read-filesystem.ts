import { isDataDisk, parseDisks, usableExt4Bytes, type ConfigValues } from '@steward/pve-format'
import type { FileSystemNow, GuestNow, PveReader } from '../pve-reader.ts'

/** `system` is null where PVE cannot measure it. `siblings` are the other file systems on its disk. */
export type FoundFileSystem = {
  mount: string
  disk: string | null
  system: FileSystemNow | null
  siblings: readonly FileSystemNow[]
}

export const usedShareInside = ({ used = 0, bytes }: FileSystemNow): number => (bytes === 0 ? 0 : used / bytes)

/** The file systems that PVE can measure: a running container's root, and all that a VM's agent reports. */
export async function measureFileSystems(pve: PveReader, guest: GuestNow): Promise<readonly FileSystemNow[] | null> {
  if (guest.kind === 'qemu') return guest.status === 'running' ? pve.guest.fileSystems(guest) : null
  const { node, vmid } = guest
  const { status, disk: used, maxdisk } = await pve.get('/nodes/{node}/lxc/{vmid}/status/current', { node, vmid })
  if (status !== 'running' || !used || !maxdisk) return []
  const hasExt4 = /[:/]vm-\d+-/.test((await pve.guest.config(guest)).values['rootfs'] ?? '')
  const bytes = hasExt4 ? Math.max(used, Math.round(usableExt4Bytes(maxdisk))) : maxdisk
  return [{ mount: '/', type: '', disk: 'rootfs', device: null, used, bytes }]
}

/** Images and discs are always full. */
const readOnlyTypes = /^(?:squashfs|erofs|iso9660|udf|cdfs)$/i

/** Without `mount`: a container's root, or a VM's fullest file system. */
export function findFileSystem(
  { kind, values }: { kind: GuestNow['kind']; values: ConfigValues },
  all: readonly FileSystemNow[],
  mount: string | undefined,
): FoundFileSystem | null {
  const disks = parseDisks(values).filter(isDataDisk)
  if (kind === 'lxc') {
    const path = mount ?? '/'
    const disk = disks.find(({ role, options }) => (role === 'root' ? '/' : options['mp']) === path)?.key
    return disk
      ? { mount: path, disk, system: all.find((filesystem) => filesystem.disk === disk) ?? null, siblings: [] }
      : null
  }
  const writable = all.filter(({ type }) => !readOnlyTypes.test(type))
  const [system] = writable
    .filter((filesystem) => mount === undefined || filesystem.mount === mount)
    .toSorted((a, b) => usedShareInside(b) - usedShareInside(a))
  if (!system) return null
  // Only SCSI disks carry PVE's name into the guest.
  const unnamed = disks.filter(({ key }) => !all.some(({ disk }) => disk === key))
  const disk = system.disk ?? (unnamed.length === 1 && system.device !== null ? (unnamed[0]?.key ?? null) : null)
  const siblings = writable.filter(
    (filesystem) =>
      filesystem !== system &&
      filesystem.disk === system.disk &&
      (filesystem.isMapped || filesystem.device !== system.device),
  )
  return { mount: system.mount, disk, system, siblings }
}
