import { isPveTrue, parseProperty } from '../property.ts'
import type { ConfigValues } from './config.ts'
import { isDataDisk, isHostPath, parseDisks, type Disk } from './disks.ts'

/** Data that a guest uses, but that its backups lack. `source` is a volume, a path on the node or a device. */
export type NotInBackup = {
  key: string
  source: string
  reason: 'excluded' | 'bind-mount' | 'physical-disk' | 'pci-device'
}

/** What vzdump leaves out (qemu-server: PVE/QemuConfig.pm and pve-container: PVE/LXC/Config.pm, get_backup_volumes). */
export function notInBackup(values: ConfigValues): NotInBackup[] {
  const disks = parseDisks(values)
    .filter(isDataDisk)
    .flatMap((disk) => {
      const reason = reasonOf(disk)
      return reason ? [{ key: disk.key, source: disk.volume, reason }] : []
    })
  return [...disks, ...Object.entries(values).flatMap(([key, line]) => otherData(key, String(line)))]
}

function reasonOf(disk: Disk): NotInBackup['reason'] | null {
  const { role, volume, options } = disk
  // A VM's physical disk is saved like any other unless it is excluded.
  if (role === 'disk')
    return isPveTrue(options['backup'] ?? '1') ? null : isHostPath(disk) ? 'physical-disk' : 'excluded'
  if (isHostPath(disk)) return volume.startsWith('/dev/') ? 'physical-disk' : 'bind-mount'
  return role === 'mount' && !isPveTrue(options['backup']) ? 'excluded' : null
}

function otherData(key: string, line: string): NotInBackup[] {
  if (key === 'lxc.mount.entry')
    return line.split('\n').flatMap((entry): NotInBackup[] => {
      const [source = '', , , flags = ''] = entry.trim().split(/\s+/)
      const isData = /\br?bind\b/.test(flags) && !/^\/(?:dev|sys|proc|run)(?:\/|$)/.test(source)
      return isData ? [{ key, source, reason: 'bind-mount' }] : []
    })
  if (!/^(?:virtiofs|hostpci|dev)\d+$/.test(key)) return []
  const { first, options } = parseProperty(line)
  const source = first || options['dirid'] || options['host'] || options['mapping'] || options['path'] || ''
  if (key.startsWith('virtiofs')) return [{ key, source, reason: 'bind-mount' }]
  // The configuration does not say whether a PCI device is a disk controller, but a primary GPU is none.
  if (key.startsWith('hostpci')) return isPveTrue(options['x-vga']) ? [] : [{ key, source, reason: 'pci-device' }]
  return /^\/dev\/(?:sd|nvme|disk\/|mapper\/|zvol\/)/.test(source) ? [{ key, source, reason: 'physical-disk' }] : []
}
