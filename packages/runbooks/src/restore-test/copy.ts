import { parseDisks, printProperty, type ConfigValues, type Disk } from '@steward/pve-format'
import type { GuestKind } from '@steward/contracts'
import { isExcludedFromBackup } from '../shared/guest/drive-line.ts'

/**
 * A resource mapping that does not exist. A restore can replace a line but not delete it, and only root may restore
 * a line that names a real device, so devices are pointed here first.
 */
export const emptyMapping = 'steward-restore-test'

/**
 * A bridge that does not exist. Before 9.1, PVE may refuse a card without a bridge to everybody but root@pam, so cards
 * are pointed here until they are deleted.
 */
export const emptyBridge = 'stewardtest'
export const emptyBridgePath = `/sdn/zones/localnetwork/${emptyBridge}`
export const needsEmptyBridge = (pveVersion: string): boolean => /^(?:[78]\.|9\.0|$)/.test(pveVersion)

const gibibyte = 1024 ** 3

/** The volumes that a restore creates. */
export const restoredDisks = (kind: GuestKind, config: ConfigValues): Disk[] =>
  parseDisks(config).filter(
    (disk) => disk.role !== 'cdrom' && !isExcludedFromBackup(kind)(disk) && (kind === 'qemu' || disk.storage !== null),
  )

/**
 * Settings that replace those in the backup, so that the copy is never connected to anything, not even between the
 * restore and the next step (docs/dev/pve-behaviour.md §17.1).
 */
export function replacedSettings(
  kind: GuestKind,
  config: ConfigValues,
  storage: string,
  bridge?: string,
): Record<string, string> {
  const replaced = Object.entries(config).flatMap(([key, value]) => {
    const harmless = harmlessValue(kind, key, value)
    if (harmless === null) return []
    return [[key, bridge && key.startsWith('net') ? `${harmless},bridge=${bridge}` : harmless] as const]
  })
  const common = { onboot: '0', protection: '0', ...Object.fromEntries(replaced) }
  // A container keeps its tags: PVE checks the permission for them before the copy is in the pool.
  if (kind === 'qemu') return { ...common, ...(config['tags'] && { tags: '' }) }
  // With `rootfs`, PVE takes no mount point from the backup, and so no bind mount either.
  const volumes = restoredDisks(kind, config).map(({ key, size, options: { mp } }) => {
    const first = `${storage}:${Number(((size ?? 0) / gibibyte).toFixed(15))}`
    return [key, printProperty({ first, options: mp === undefined ? {} : { mp } })] as const
  })
  // `cmode` lets the test list the container's processes without a password.
  return { ...common, ...Object.fromEntries(volumes), unprivileged: '1', cmode: 'shell' }
}

function harmlessValue(kind: GuestKind, key: string, value: string): string | null {
  const [, family, index] = /^([a-z]+)(\d+)$/.exec(key) ?? []
  // Without a MAC address PVE generates one, so removing the copy cannot release the original's IP address in SDN.
  if (family === 'net') return kind === 'lxc' ? `name=eth${index},link_down=1` : 'virtio,link_down=1'
  if (family === 'usb') return 'spice'
  if (family === 'hostpci') return `mapping=${emptyMapping}`
  if (family === 'virtiofs') return `dirid=${emptyMapping}`
  if (family === 'serial' && value !== 'socket') return 'socket'
  return family === 'rng' && value.includes('/dev/hwrng') ? 'source=/dev/urandom' : null
}

const connection = /^(?:net|usb|hostpci|virtiofs)\d+$/
const isCloudInit = ({ volume }: Disk): boolean => volume.includes('cloudinit')

/** Without OVMF, an EFI disk is not backed up, and its restored line names the original's volume (docs/dev/pve-behaviour.md §17.7). */
const isUnsavedEfiDisk = ({ role }: Disk, config: ConfigValues): boolean => role === 'efi' && config['bios'] !== 'ovmf'

/** The settings that are deleted after the restore. */
export const settingsToDelete = (config: ConfigValues): string[] => [
  ...Object.keys(config).filter((key) => connection.test(key)),
  ...parseDisks(config).flatMap((disk) =>
    (disk.role === 'cdrom' && !isCloudInit(disk)) || isUnsavedEfiDisk(disk, config) ? [disk.key] : [],
  ),
]

/** Settings that only root@pam may remove, and with which a start would reach outside the copy. */
export const irremovableSettings = (config: ConfigValues): string[] =>
  Object.keys(config).filter((key) => /^(?:hookscript|args|ivshmem|parallel\d+|dev\d+)$/.test(key))

/** Settings that only concern the guest itself. One that a later PVE adds is not in this list, and prevents the start. */
const selfContained = new RegExp(
  `^(?:${[
    'acpi affinity agent allow-ksm amd-sev arch audio0 autostart balloon bios boot bootdisk ci[a-z]+ cmode console',
    'cores cpu cpulimit cpuunits debug description digest entrypoint env features freeze hostname hotplug hugepages',
    String.raw`intel-tdx ipconfig\d+ keephugepages keyboard kvm localtime machine memory meta migrate_[a-z]+ name`,
    String.raw`nameserver numa\d* onboot ostype protection reboot rng0 scsihw searchdomain shares smbios1 smp sockets`,
    'spice_enhancements sshkeys startdate startup swap tablet tags tdf template timezone tty unprivileged vcpus vga',
    'vmgenid vmstatestorage watchdog lock',
  ]
    .join(' ')
    .replaceAll(' ', '|')})$`,
)

/** The settings of a restored copy through which it could reach the network, the node or another guest's data. */
export function unsafeSettings(vmid: number, config: ConfigValues): string[] {
  const disks = new Map(parseDisks(config).map((disk) => [disk.key, disk]))
  const ownVolume = new RegExp(`^[^:/]+:(?:${vmid}/)?(?:vm|subvol|base)-${vmid}-[^/]+$`)
  return Object.keys(config).filter((key) => {
    const disk = disks.get(key)
    if (disk) return disk.volume !== 'none' && !ownVolume.test(disk.volume)
    return /^serial\d+$/.test(key) ? config[key] !== 'socket' : !selfContained.test(key)
  })
}
