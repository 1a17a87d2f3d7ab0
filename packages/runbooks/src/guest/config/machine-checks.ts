import type { TranslatableMessage } from '@steward/contracts'
import { parseBootOrder, parseWithDefaultKey, type ConfigValues } from '@steward/pve-format'
import type { ConfigLineChanges } from './config-change.ts'
import type { DeviceProblem } from '../../shared/guest/network-devices.ts'
import { say } from '../../say.ts'

const risk = (part: string, says: TranslatableMessage): DeviceProblem => ({ part, isSure: false, says })
const fault = (part: string, says: TranslatableMessage): DeviceProblem => ({ part, isSure: true, says })

/** Changes that PVE accepts, but after which a VM may not start or boot. `before`: its whole configuration. */
export function machineProblems(before: ConfigValues, wanted: ConfigLineChanges): DeviceProblem[] {
  const after: ConfigLineChanges = { ...before, ...wanted }
  const keys = Object.keys(after).filter((key) => after[key] !== null)
  const changes = (key: string, standard: string) => (after[key] ?? standard) !== (before[key] ?? standard)
  const isQ35 = after['machine']?.includes('q35') ?? false
  const switchesChipset = isQ35 !== (before['machine']?.includes('q35') ?? false)
  const express = keys.filter((key) => /^hostpci\d+$/.test(key) && /\bpcie=1/.test(after[key] ?? ''))
  const port = parseWithDefaultKey(after['vga'] ?? '', 'type').value ?? ''
  const lacksPort = port.startsWith('serial') && !keys.includes(port)
  const unknown = (parseBootOrder(wanted['boot'] ?? undefined) ?? []).filter((device) => !keys.includes(device))
  return [
    changes('bios', 'seabios') && risk('bios', say('setting.bios-changes')),
    changes('bios', 'seabios') &&
      after['bios'] === 'ovmf' &&
      !keys.includes('efidisk0') &&
      risk('efi', say('setting.no-efi-disk')),
    switchesChipset && risk('machine', say('setting.machine-changes')),
    // qemu-server: src/PVE/QemuServer/PCI.pm, print_hostpci_devices
    switchesChipset &&
      !isQ35 &&
      express.length > 0 &&
      fault('pcie', say('setting.needs-q35', { keys: express.join(', ') })),
    changes('scsihw', 'lsi') &&
      keys.some((key) => /^scsi\d+$/.test(key)) &&
      risk('controller', say('setting.controller-changes')),
    lacksPort && port in wanted && fault('serial', say('setting.port-in-use', { port })),
    unknown.length > 0 && fault('boot', say('config.not-of-it', { keys: unknown.join(', ') })),
  ].filter((check) => check !== false)
}
