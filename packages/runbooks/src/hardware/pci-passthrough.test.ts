import { listPassthroughDevices } from '@steward/pve-format'
import { diskRows, reportOf, rootMounts, usualNode } from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { nodeWith, withDisks, withGuest } from '../disks/testing/situations.ts'
import { ReadRefused } from '../reader/errors.ts'
import { nic, snapshot, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks } from '../testing/tables.ts'

const devices = {
  igpu: ['00:02.0', '0300', 0],
  virtualGpu: ['00:02.1', '0300', 1],
  usb: ['00:14.0', '0c03', 2],
  audio: ['00:1f.3', '0403', 3],
  ethernet: ['00:1f.6', '0200', 3],
  bridge: ['00:01.0', '0604', 4],
  gpu: ['01:00.0', '0300', 4],
  gpuAudio: ['01:00.1', '0403', 4],
  chipsetUsb: ['02:00.0', '0c03', 5],
  sata: ['02:00.1', '0106', 6],
  hba: ['03:00.0', '0107', 7],
  spareCard: ['04:00.0', '0200', 8],
} as const
const pci = Object.values(devices).map(([address, type, iommugroup]) => ({
  id: `0000:${address}`,
  class: `0x${type}00`,
  iommugroup,
}))
const usb = ['2', '3.1'].map((usbpath) => ({ vendid: '10c4', prodid: 'ea60', busnum: 1, usbpath }))
const pciMappings = [{ id: 'sound', map: ['node=alder,path=0000:00:1f.3'] }]
const choosing = (name: keyof typeof devices): Situation => ({ input: { device: `pci:0000:${devices[name][0]}` } })
const refuse = () => {
  throw new ReadRefused('no permission')
}

function withNetwork(ports: string, guestPorts = '', settings: object = { cidr: '192.0.2.1/24' }): Situation {
  const cards = `${ports} ${guestPorts}`
    .trim()
    .split(' ')
    .map((name) => nic(name, 'eth', { exists: 1 }))
  const bridges = [
    nic('vmbr0', 'bridge', { bridge_ports: ports, ...settings }),
    nic('vmbr1', 'bridge', { bridge_ports: guestPorts }),
  ]
  return {
    'node.network': { interfaces: [...cards, ...bridges], changes: null, address: null, guests: { vmbr1: ['mail'] } },
  }
}

/** The other disks are on the SATA controller. */
function withOnHba(letters: string, mounts = rootMounts): Situation {
  const links = ['a', 'b', 'c', 'd'].map((disk) => [
    `by-path/pci-0000:${letters.includes(disk) ? '03:00.0' : '02:00.1'}-ata-${disk}`,
    `sd${disk}`,
  ])
  const report = reportOf([...usualNode.disks, ...diskRows('d')], { mounts, links: Object.fromEntries(links) })
  return { 'disks.report': { ...report, cards: { eno1: '0000:00:1f.6' } } }
}

const node = combine(nodeWith({ vmid: 101 }), withDisks(diskRows('d', ['ZFS'])), withNetwork('eno1'), withOnHba('d'), {
  guest: stopped,
  'node.report': refuse,
  'node.pciDevices': pci,
  'node.hasMapping': true,
  'node.devices': listPassthroughDevices({ pci, usb, pciMappings }),
  'GET /cluster/mapping/pci': pciMappings,
})
const adding = combine(node, choosing('hba'))
const unreported: Situation = { 'disks.report': null }
const call = (line: string) => [expect.stringContaining(` ${line} digest`)]

testCalls('guest-device-add', adding, [
  ['a graphics card has sound', choosing('gpu'), call('hostpci0=0000:01:00')],
  ['only that sound is chosen', choosing('gpuAudio'), call('hostpci0=0000:01:00.1')],
  ['a GPU has a virtual function', choosing('igpu'), call('hostpci0=0000:00:02.0')],
  ['that function is chosen', choosing('virtualGpu'), call('hostpci0=0000:00:02.1')],
  ['USB shares its slot with SATA', choosing('chipsetUsb'), call('hostpci0=0000:02:00.0')],
  ['a card has one function', { config: { machine: 'q35' } }, call('hostpci0=0000:03:00,pcie=1')],
  ['its functions are not known', { 'node.pciDevices': null }, call('hostpci0=0000:03:00.0')],
  ['one of two equal sticks is chosen', { input: { device: 'usb:1-3.1' } }, call('usb0=host=1-3.1')],
  ['a script names their ID', { input: { device: 'usb:10c4:ea60' } }, call('usb0=host=10c4:ea60')],
])

testChecks('guest-device-add', adding, [
  ['the node’s card is in the same IOMMU group', choosing('audio'), 'device.node-network'],
  ['a mapping leads there', { input: { device: 'pci-mapping:sound' } }, 'device.node-network'],
  [
    'the node uses DHCP',
    combine(choosing('audio'), withNetwork('eno1', '', { method: 'dhcp' })),
    'device.node-network',
  ],
  [
    'the node’s card is on that USB controller',
    combine(choosing('usb'), withNetwork('enp0s20f0u1')),
    'device.node-network',
  ],
  ['the boot disk is on the controller', withOnHba('a'), 'device.node-disks'],
  ['it is there beside a spare disk', withOnHba('ad'), 'device.node-disks'],
  ['half of a storage’s mirror is', withOnHba('b'), 'device.node-disks'],
  ['a mounted disk is', withDisks(diskRows('d', ['ext4*'])), 'device.node-disks'],
  ['an OSD is', withDisks(diskRows('d', [], { osdid: 0 })), 'device.node-disks'],
])

test.each<[string, Situation[], warnings: string, isTyped: boolean]>([
  ['a controller with spare disks', [], 'other-disks', false],
  ['the same, if the root cannot be traced', [withOnHba('d', ['/ /dev/md0 ext4'])], 'other-disks disks-untraced', true],
  ['the same, without a report', [unreported], 'disks-untraced', true],
  ['the same, without the list of disks', [{ 'GET /nodes/{node}/disks/list': refuse }], 'disks-untraced', true],
  ['the same, without the list of devices', [{ 'node.pciDevices': null }], 'unread', true],
  ['a spare card', [choosing('spareCard')], '', false],
  ['a card, without a report', [choosing('spareCard'), unreported], 'network-untraced', true],
  ['a card, without the network', [choosing('spareCard'), { 'node.network': refuse }], 'network-untraced', true],
  ['one of the node’s two ports', [choosing('spareCard'), withNetwork('eno1 enp4s0')], 'one-port', true],
  ['the card of other guests', [choosing('spareCard'), withNetwork('eno1', 'enp4s0')], 'guest-network', false],
  ['USB beside an onboard card', [choosing('usb'), unreported], '', false],
  ['USB beside a USB card', [choosing('usb'), withNetwork('enx020000000001')], 'network-untraced', true],
  [
    'the sound of another guest’s GPU',
    [choosing('gpuAudio'), withGuest({ hostpci0: '01:00.0' }, { vmid: 102 })],
    'group screen of-guests',
    false,
  ],
  ['an ID that two sticks have', [{ input: { device: 'usb:10c4:ea60' } }], 'twin', false],
])('the plan for %s', async (_, changes, warnings, isTyped) => {
  const { plan } = await planIn('guest-device-add', combine(adding, ...changes))
  const losses = plan.checks.filter(({ id }) => /^(?:pci-|group|loss|twin)/.test(id))
  expect(losses.map(({ says }) => says.key.replace('device.', '')).join(' ')).toBe(warnings)
  expect(plan).toMatchObject({ blocked: false, confirm: isTyped ? 'web' : null })
})

const starting = combine(node, { input: { action: 'start' }, config: { hostpci0: '0000:03:00' } })
const withAudio = (options = ''): Situation => ({ config: { hostpci0: `00:1f.3${options}` } })

testChecks('guest-power', starting, [
  ['the VM takes the node’s card along', withAudio(), 'device.node-network'],
  ['it takes all functions of the chipset', { config: { hostpci0: '0000:02:00' } }, 'device.node-disks'],
  [
    'it takes the only card along, whose name cannot be traced',
    {
      ...withAudio(),
      ...withNetwork('nic0'),
      ...unreported,
      'node.pciDevices': pci.filter((row) => row.class !== '0x020000' || row.id.startsWith('0000:00:1f')),
    },
    'device.last-card',
  ],
  ['the user overrides that', { ...withAudio(), overrides: ['pci-network-vmbr0:101'] }, null],
  ['it gets a mediated device', withAudio(',mdev=small'), null],
  ['the node keeps its driver', withAudio(',driver=keep'), null],
  [
    'the node has no IOMMU groups',
    { ...withAudio(), 'node.pciDevices': pci.map((row) => ({ ...row, iommugroup: -1 })) },
    null,
  ],
])

testWarnings('guest-power', starting, [['its controller cannot be traced', unreported, 'device.disks-untraced']])

testChecks(
  'guest-rollback',
  combine(node, { input: { name: 'old', start: true }, 'guest.snapshots': [snapshot('old')] }),
  [['the start after it takes the node’s card', withAudio(), 'device.node-network']],
)
