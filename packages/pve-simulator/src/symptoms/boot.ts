import type { GuestFaults } from './description.ts'
import { optionOf } from './option.ts'

type Vm = { readonly config: Readonly<Record<string, string | number>>; readonly faults: GuestFaults }

/** Where a boot has ended: the text on the screen, and the traffic of `drive` (by default the disk) until then. */
type BootFailure = {
  readonly screen: readonly string[]
  readonly readBytes: number
  readonly writtenBytes?: number
  readonly drive?: string
}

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
  installer: { screen: ['Installer menu', '', '> Install'], readBytes: 186_368 },
  initramfs: { screen: ['Kernel panic - not syncing: VFS: Unable to mount root fs'], readBytes: 12_133_376 },
  fstab: { screen: ['You are in emergency mode.'], readBytes: 87_400_448, writtenBytes: 3_670_016 },
} satisfies Record<string, BootFailure>

/** null if the VM boots with its configuration. */
export function bootFailureOf({ config, faults: { boot: needs } }: Vm): BootFailure | null {
  if (!needs) return null
  const firmware = config.bios === 'ovmf' ? 'ovmf' : 'seabios'
  const order = optionOf(config.boot, 'order')?.split(';') ?? Object.keys(config)
  const disk = order.find(
    (key) => /^(?:scsi|virtio|sata|ide)\d+$/.test(key) && key in config && optionOf(config[key], 'media') !== 'cdrom',
  )
  const first = order.find((key) => key === disk || String(config[key]).includes(':iso/'))
  if (needs.installer && first && first !== disk) return { ...failures.installer, drive: first }
  if (disk === undefined) return { ...failures[firmware], readBytes: 0 }
  if ((needs.firmware ?? firmware) !== firmware) return failures[firmware]
  if (needs.unsigned && firmware === 'ovmf' && optionOf(config.efidisk0, 'pre-enrolled-keys') === '1')
    return failures.secureBoot
  const controller = disk.startsWith('scsi') ? String(config.scsihw ?? 'lsi') : disk.replace(/\d+$/, '')
  if (needs.controllers && !needs.controllers.includes(controller)) return failures.controller
  return needs.damaged ? failures[needs.damaged] : null
}
