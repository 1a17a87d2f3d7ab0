import { parseNodeInterface, type ConfigValues, type NodeInterface } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { readerWith, type ReaderOverrides } from '../../reader/testing.ts'
import { networkCardProblems } from './network-devices.ts'
import { guest } from '../../guest/testing/guest.ts'
import { readMissingDisks, readNextStartProblems } from './next-start.ts'
import { readerFor } from '../../testing/situation.ts'

const bridge = (iface: string, more: object = {}): NodeInterface =>
  parseNodeInterface({ iface, type: 'bridge', active: 1, ...more })
const interfaces = [
  parseNodeInterface({ iface: 'enp2s0', type: 'eth', active: 1, exists: 1 }),
  parseNodeInterface({ iface: 'enx00e04c680001', type: 'eth', active: 1, exists: 1 }),
  parseNodeInterface({ iface: 'enp9s0', type: 'eth', exists: 0 }),
  bridge('vmbr0', { bridge_ports: 'enp2s0' }),
  bridge('vmbr1', { bridge_ports: 'none' }),
  bridge('vmbr2', { bridge_ports: '', bridge_vlan_aware: 1 }),
  bridge('vmbr3', { bridge_ports: 'enx00e04c680001' }),
  bridge('vmbr4', { bridge_ports: 'enp9s0' }),
]

const said = (line: string, kind: 'qemu' | 'lxc' = 'qemu') =>
  networkCardProblems({ net0: line }, { kind, node: 'alder' }, interfaces).map(({ says, isSure }) => [says.key, isSure])

test('a VLAN requires a port of its bridge, unless the bridge is VLAN aware', () => {
  expect(said('virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20')).toEqual([])
  expect(said('virtio,bridge=vmbr1')).toEqual([])
  expect(said('virtio,bridge=vmbr1,tag=20')).toEqual([['card.no-port', true]])
  expect(said('virtio,bridge=vmbr2,tag=20')).toEqual([])
  expect(said('virtio,bridge=vmbr4,tag=20')).toEqual([['card.no-port', true]])
  expect(said('virtio,bridge=vmbr0,trunks=2;3')).toEqual([['card.not-aware', true]])
})

test('the name of a VLAN interface may have at most 15 characters', () => {
  expect(said('virtio,bridge=vmbr3')).toEqual([])
  expect(said('virtio,bridge=vmbr3,tag=2')).toEqual([['card.long-name', true]])
})

test('a bridge that is not in the list may still exist, and SDN networks are accepted', () => {
  expect(said('virtio,bridge=vmbr9')).toEqual([['card.no-bridge', false]])
  expect(said('virtio,bridge=office')).toEqual([])
})

test('a container’s network card that is disabled is not connected', () => {
  const line = 'name=eth0,bridge=vmbr1,tag=20,type=veth'
  expect(said(line, 'lxc')).toEqual([['card.no-port', true]])
  expect(said(`${line},link_down=1`, 'lxc')).toEqual([])
})

async function missed(lines: ConfigValues, more: ReaderOverrides = {}, read = readNextStartProblems) {
  const pve: ReaderOverrides = {
    get: readerFor({ 'GET /cluster/mapping/pci': [] }).get,
    guest: {
      atNextStart: async () => lines,
      runningBeside: async () => [{ name: 'games', values: { hostpci0: '0000:01:00,pcie=1' } }],
    },
    node: {
      bridges: async () => null,
      pciDevices: async () =>
        ['0000:01:00.0', '0000:02:00.0'].map((id, iommugroup) => ({ id, iommugroup, class: '0x030000' })),
      hasMapping: async () => true,
      runCommand: async () => null,
    },
    storage: {
      on: async () => [
        {
          storage: 'nas',
          node: 'alder',
          content: [],
          shared: true,
          free: null,
          filled: null,
          active: false,
          kind: 'nfs',
        },
      ],
      findVolume: async ({ volid }) =>
        volid.startsWith('old:')
          ? 'no-storage'
          : /gone|cloudinit/.test(volid)
            ? 'missing'
            : volid.includes('hidden')
              ? null
              : 'there',
    },
  }
  return (await read(guest, readerWith(pve, more))).map(({ part, says, isSure }) => [part, says.key, isSure])
}

test('a start requires the guest’s disks and images, but not its cloud-init drive or unused disks', async () => {
  const lines = {
    scsi0: 'local:101/vm-101-disk-0.qcow2,size=8G',
    scsi1: 'local:101/vm-101-gone-1.qcow2,size=8G',
    scsi2: 'local:hidden,size=8G',
    scsi3: '/dev/sdb',
    ide0: 'local:iso/gone.iso,media=cdrom',
    ide1: 'old:iso/debian.iso,media=cdrom',
    ide2: 'none,media=cdrom',
    ide3: 'local:101/vm-101-cloudinit.qcow2,media=cdrom',
    sata0: 'nas:iso/debian.iso,media=cdrom',
    unused0: 'local:101/vm-101-gone-7.qcow2',
  }
  expect((await missed(lines)).toSorted(([a], [b]) => (String(a) < String(b) ? -1 : 1))).toEqual([
    ['host-paths', 'power.paths-unchecked', false],
    ['ide0', 'power.no-media', true],
    ['ide1', 'power.no-storage', true],
    ['sata0', 'power.storage-away', false],
    ['scsi1', 'power.no-volume', true],
    ['scsi2', 'power.item-unchecked', false],
  ])
})

test('a backup, a snapshot and a migration require the disks, but no images', async () => {
  const lines = { scsi1: 'local:101/vm-101-gone-1.qcow2', ide0: 'local:iso/gone.iso,media=cdrom', sata0: 'nas:there' }
  expect(await missed(lines, {}, readMissingDisks)).toEqual([['scsi1', 'power.no-volume', true]])
})

test('a start requires the guest’s script, and cloud-init files only if it has a drive for them', async () => {
  const cicustom = 'user=local:snippets/there.yaml,vendor=local:snippets/gone.yaml'
  const drive = { ide2: 'local:101/vm-101-cloudinit.qcow2,media=cdrom' }
  expect(await missed({ cicustom, ...drive })).toEqual([['cicustom', 'power.no-file', true]])
  expect(await missed({ cicustom })).toEqual([])
  expect(await missed({ hookscript: 'local:snippets/gone.sh' })).toEqual([['hookscript', 'power.no-file', true]])
})

test('a PCI device that another running VM uses is not available', async () => {
  const inUse = [['hostpci0', 'power.device-in-use', true]]
  expect(await missed({ hostpci0: '01:00.0,pcie=1' })).toEqual(inUse)
  expect(await missed({ hostpci0: 'host=0000:01:00' })).toEqual(inUse)
  expect(await missed({ hostpci0: '0000:02:00.0' })).toEqual([])
  expect(await missed({ hostpci0: 'mapping=gpu' })).toEqual([])
  expect(await missed({ hostpci0: '01:00.0,mdev=nvidia-63' })).toEqual([])
  expect(
    await missed(
      { hostpci0: '01:00.0' },
      {
        guest: { runningBeside: async () => [] },
      },
    ),
  ).toEqual([])
})

test('a path of the wrong type blocks a start, and one that does not respond is a warning', async () => {
  const lines = { mp0: '/srv/file,mp=/a', mp1: '/mnt/nas,mp=/b', dev0: '/dev/dri' }
  const printing = (output: string): ReaderOverrides => ({
    node: { runCommand: async () => ({ node: 'alder', status: 0, output, digest: '' }) },
  })
  expect(await missed(lines, printing('other\ndirectory\ndirectory\n'))).toEqual([
    ['mp0', 'power.not-a-directory', true],
    ['dev0', 'power.not-a-device', true],
  ])
  expect(await missed(lines, printing('directory\n'))).toEqual([['host-paths', 'power.path-hangs', false]])
})
