import type { FileSystemNow } from '../../pve-reader.ts'
import { shellWord } from '../../shell-words.ts'

/** `isPlain`: nothing lies between the partition and the file system, so the guest agent may run the lines. */
export type GrowInside = { on: 'Linux' | 'PowerShell'; lines: string[]; isPlain: boolean }

/** The commands that make a file system fill its enlarged disk; null for a layout that is not known. */
export function growInside({ device, type, mount, isMapped }: FileSystemNow): GrowInside | null {
  const letter = /^([A-Z]):\\$/.exec(mount)?.[1]
  if (letter !== undefined) {
    const drive = `-DriveLetter ${letter}`
    const lines = [
      'Update-HostStorageCache',
      `Resize-Partition ${drive} -Size (Get-PartitionSupportedSize ${drive}).SizeMax`,
    ]
    return { on: 'PowerShell', lines, isPlain: false }
  }
  const [, disk, partition] = /^(\/dev\/(?:[sv]d[a-z]+|nvme\d+n\d+))p?(\d+)?$/.exec(device ?? '') ?? []
  // The guest reports these names, and the user may paste the lines into a terminal.
  if (disk === undefined || !/^\/[ -~]*$/.test(mount)) return null
  // growpart needs temporary files, for which a full root file system has no room.
  const first = partition === undefined ? [] : [`TMPDIR=/run growpart ${disk} ${partition}`]
  const path = shellWord(mount)
  if (isMapped) {
    const lines = [...first, `pvresize -An ${device}`, `lvextend -An -r -l +100%FREE "$(findmnt -no SOURCE ${path})"`]
    return { on: 'Linux', lines, isPlain: false }
  }
  const resize = new Map([
    ['ext3', `resize2fs ${device}`],
    ['ext4', `resize2fs ${device}`],
    ['xfs', `xfs_growfs ${path}`],
    ['btrfs', `btrfs filesystem resize max ${path}`],
  ]).get(type)
  return resize === undefined ? null : { on: 'Linux', lines: [...first, resize], isPlain: true }
}
