import { operandsOf, type Programs, type Session } from '../terminal/program.ts'
import { efiUuid, findDevice, mib, type Located } from './model.ts'
import { printBlockDevices, printBootStatus, printMounts } from './report.ts'
import { activateStoragesOn } from './storages.ts'
import { zpoolPrograms } from './zpool.ts'

function openDevice({ node }: Session, name = ''): Located {
  const found = findDevice(node.hardware, name)
  if (!found) throw new Error(`${name}: No such file or directory`)
  return found
}

/** `mount DEVICE PATH`, `mount PATH` and `mount -a`. False if the arguments name none of the node's file systems. */
export function mountFileSystems(args: readonly string[], session: Session): boolean {
  const { hardware } = session.node
  const operands = args.filter((word) => /^(?:\/|UUID=)/.test(word))
  const listed = hardware.fstab
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(
      ([source = '', path]) =>
        /^(?:UUID=|\/dev\/(?!pve\/))/.test(source) && (args.includes('-a') || path === operands[0]),
    )
  const wanted = operands.length === 2 ? [operands] : listed
  for (const [source, path = ''] of wanted) {
    const { disk, device } = openDevice(session, source)
    if (!device.uuid) throw new Error(`${path}: wrong fs type, bad option, bad superblock on ${source}`)
    if (!hardware.mounts.some((mount) => mount.path === path))
      hardware.mounts.push({ path, uuid: device.uuid, type: device.used ?? '' })
    activateStoragesOn(session.world, session.node, [disk])
  }
  return wanted.length > 0 || args.includes('-a')
}

const partitionTypes: Readonly<Record<string, string>> = { EF02: 'BIOS boot', EF00: 'EFI', BF01: 'ZFS' }

/** Only creates partitions: `-nNUMBER:START:END` with `-tNUMBER:TYPE`. */
function sgdisk(args: readonly string[], session: Session): string {
  const { disk, size: diskSize } = openDevice(session, operandsOf(args)[0])
  const line = args.join(' ')
  const partitions = [...disk.partitions]
  for (const [, number, amount, unit] of line.matchAll(/-n(\d+):\w+:(?:0|\+(\d+)([KM]))/g)) {
    // The first MiB is left free, for a BIOS boot partition.
    const free = partitions.reduce((rest, { size }) => rest - size, diskSize - (unit === 'K' ? 0 : mib))
    const size = amount === undefined ? free : Number(amount) * (unit === 'K' ? 1024 : mib)
    if (size <= 0 || size > free || partitions.some((other) => other.number === Number(number)))
      throw new Error(`Could not create partition ${number}`)
    const type = new RegExp(`-t${number}:(\\w+)`).exec(line)?.[1] ?? ''
    partitions.push({ number: Number(number), size, used: partitionTypes[type] })
  }
  if (partitions.length === disk.partitions.length) throw new Error('the simulation can only create partitions')
  disk.partitions = partitions.toSorted((a, b) => a.number - b.number)
  return 'The operation has completed successfully.\n'
}

export const diskPrograms: Programs = {
  ...zpoolPrograms,
  sgdisk,
  lsblk: (_, { node }) => printBlockDevices(node),
  findmnt: (_, { node }) => printMounts(node),
  'udevadm settle': () => '',
  'proxmox-boot-tool status': (_, { node }) => printBootStatus(node),
  'proxmox-boot-tool format': ([name, force], session) => {
    const { device } = openDevice(session, name)
    if (device.uuid && force !== '--force') throw new Error(`'${name}' contains a filesystem`)
    Object.assign(device, { used: 'EFI', uuid: efiUuid(`${name} ${session.world.now()}`) })
    return ''
  },
  'proxmox-boot-tool init': ([name, mode], session) => {
    const { device } = openDevice(session, name)
    if (device.used !== 'EFI' || !device.uuid) throw new Error(`'${name}' has wrong filesystem (!= vfat).`)
    const { hardware, description } = session.node
    hardware.loaders.set(device.uuid, mode === 'grub' || description.bootMode === 'legacy-bios' ? 'grub' : 'uefi')
    return ''
  },
  'proxmox-boot-tool clean': (_, { node: { hardware } }) => {
    for (const uuid of hardware.loaders.keys()) if (!findDevice(hardware, `UUID=${uuid}`)) hardware.loaders.delete(uuid)
    return ''
  },
}
