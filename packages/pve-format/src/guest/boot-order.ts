import { parseProperty } from '../property.ts'
import { sortedNumberedKeys, type ConfigValues } from './config.ts'
import { isDataDisk, parseDisks } from './disks.ts'

/** `order=scsi0;net0` → its devices; null for PVE's old format (`cdn`) and without an order. */
export function parseBootOrder(text: string | undefined): string[] | null {
  const order = parseProperty(text ?? '').options['order']
  return order === undefined ? null : order.split(/[;\s]/).filter((device) => device !== '')
}

export const printBootOrder = (devices: readonly string[]): string => `order=${devices.join(';')}`

/**
 * The devices that a VM tries to boot from, in either format. The legacy format has a letter for each kind: `c` for the
 * disk in `bootdisk`, `d` for all CD drives, `n` for all network cards; `cdn` by default (qemu-server:
 * src/PVE/QemuServer.pm, bootorder_from_legacy).
 */
export function bootDevices(config: ConfigValues): string[] {
  const order = parseBootOrder(config['boot'])
  if (order !== null) return order
  const { first, options } = parseProperty(config['boot'] ?? '')
  const drives = parseDisks(config)
  const byLetter = new Map([
    ['c', drives.filter(({ key, role }) => role === 'disk' && key === config['bootdisk']).map(({ key }) => key)],
    ['d', drives.filter(({ role }) => role === 'cdrom').map(({ key }) => key)],
    ['n', sortedNumberedKeys(config, /^net\d+$/)],
  ])
  return [...new Set(first ?? options['legacy'] ?? 'cdn')].flatMap((letter) => byLetter.get(letter) ?? [])
}

const buses = ['rootfs', 'scsi', 'virtio', 'sata', 'ide']

/**
 * The disk that most likely holds the operating system: the first boot disk, or else the first disk on the most common
 * bus.
 */
export function systemDisk(config: ConfigValues): string | null {
  const all = parseDisks(config).filter(isDataDisk)
  const disks = buses.flatMap((bus) => all.filter((disk) => disk.bus === bus).map(({ key }) => key))
  return [...bootDevices(config), config['bootdisk'] ?? '', ...disks].find((key) => disks.includes(key)) ?? null
}
