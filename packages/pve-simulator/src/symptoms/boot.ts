import type { GuestFaults } from './description.ts'
import { optionOf } from './option.ts'

type Vm = { readonly config: Readonly<Record<string, string | number>>; readonly faults: GuestFaults }

/** Where a boot has ended: the text on the screen, and how much of the disk was read until then. */
type BootFailure = { readonly screen: readonly string[]; readonly readBytes: number }

const failures = {
  seabios: { screen: ['Boot failed: not a bootable disk', '', 'No bootable device.'], readBytes: 512 },
  ovmf: { screen: ['BdsDxe: No bootable option or device was found.'], readBytes: 40_960 },
  secureBoot: {
    screen: [
      'BdsDxe: loading Boot0001',
      'BdsDxe: failed to load Boot0001: Access Denied',
      '',
      '>>Start PXE over IPv4.',
    ],
    readBytes: 1024 ** 2,
  },
  // The firmware has loaded the kernel and its initramfs, which then finds no disk.
  controller: { screen: ['Gave up waiting for root file system device.'], readBytes: 48 * 1024 ** 2 },
} satisfies Record<string, BootFailure>

/** null if the VM boots with its configuration. */
export function bootFailureOf({ config, faults: { boot: needs } }: Vm): BootFailure | null {
  if (!needs) return null
  const firmware = config.bios === 'ovmf' ? 'ovmf' : 'seabios'
  const disk = (optionOf(config.boot, 'order')?.split(';') ?? Object.keys(config)).find(
    (key) => /^(?:scsi|virtio|sata|ide)\d+$/.test(key) && key in config && optionOf(config[key], 'media') !== 'cdrom',
  )
  if (disk === undefined || (needs.firmware ?? firmware) !== firmware) return failures[firmware]
  if (needs.unsigned && firmware === 'ovmf' && optionOf(config.efidisk0, 'pre-enrolled-keys') === '1')
    return failures.secureBoot
  const controller = disk.startsWith('scsi') ? String(config.scsihw ?? 'lsi') : disk.replace(/\d+$/, '')
  return needs.controllers && !needs.controllers.includes(controller) ? failures.controller : null
}
