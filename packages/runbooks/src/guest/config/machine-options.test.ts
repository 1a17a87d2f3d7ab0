import type { ConfigValues } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { configChangeOf } from './lines.ts'
import { machineProblems } from './machine-checks.ts'
import { machineLines, type MachineOptions } from './machine-options.ts'

const cases: [MachineOptions, ConfigValues, Record<string, string | null>][] = [
  [{ cpuType: 'host' }, { cpu: 'cputype=kvm64,flags=+aes;-pcid,hidden=1' }, { cpu: 'host,flags=+aes;-pcid,hidden=1' }],
  [{ display: 'virtio' }, { vga: 'std,clipboard=vnc,memory=32' }, { vga: 'virtio,clipboard=vnc,memory=32' }],
  [{ displayMemory: null }, { vga: 'memory=32' }, { vga: null }],
  [{ display: 'serial0' }, {}, { vga: 'serial0', serial0: 'socket' }],
  [{ machine: 'q35' }, { machine: 'pc-i440fx-9.2+pve1' }, { machine: 'pc-q35-9.2+pve1' }],
  [{ machine: 'i440fx' }, { machine: 'type=q35,enable-s3=1' }, { machine: 'pc,enable-s3=1' }],
  [{ agentTrim: true }, { agent: 'enabled=1,type=isa' }, { agent: '1,type=isa,fstrim_cloned_disks=1' }],
  [{ plugUsb: false }, { hotplug: 'disk,usb,cloudinit' }, { hotplug: 'disk,cloudinit' }],
  [{ plugMemory: true }, {}, { hotplug: 'network,disk,usb,memory' }],
  [{ plugDisk: false }, { hotplug: 'disk' }, { hotplug: '0' }],
  [{ ballooning: false }, { balloon: '1024' }, { balloon: '0' }],
  [{ ballooning: true }, { balloon: '0' }, { balloon: null }],
  [{ ballooning: true, minMemory: 512 }, { balloon: '0' }, { balloon: '512' }],
  [{ boot: ['net0', 'scsi0'] }, { boot: 'cdn' }, { boot: 'order=net0;scsi0' }],
]

test.each(cases)('%j changes only its own part of %j', (requested, config, expected) => {
  const { set, remove } = configChangeOf(machineLines(requested, config))
  expect({ ...set, ...Object.fromEntries(remove.map((key) => [key, null])) }).toEqual(expected)
})

const blocks = (before: ConfigValues, wanted: Record<string, string | null>) =>
  machineProblems(before, wanted).flatMap(({ part, isSure }) => (isSure ? [part] : []))

test('refuses changes after which the VM would not start', () => {
  expect(blocks({ machine: 'q35', hostpci0: '01:00,pcie=1' }, { machine: 'pc' })).toEqual(['pcie'])
  expect(blocks({ vga: 'serial0', serial0: 'socket' }, { serial0: null })).toEqual(['serial'])
  expect(blocks({ scsi0: 'local:1' }, { boot: 'order=scsi0;net3' })).toEqual(['boot'])
  expect(blocks({ vga: 'serial0', serial0: 'socket' }, { vga: 'std', serial0: null })).toEqual([])
})
