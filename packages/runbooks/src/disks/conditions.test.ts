import {
  bootParts,
  diskBytes,
  diskRows,
  linkOf,
  member,
  mirroredNode,
  mirrorOf,
  reportOf,
  rootMounts,
  usualNode,
  vdev,
  zfsParts,
  zfsPool,
} from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { ReadRefused } from '../reader/errors.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testConfirmation, testLocks, testSteps, testVerify, testWarning } from '../testing/step-tables.ts'
import { planIn, plannedStep, testChecks, testGuard, type Row } from '../testing/tables.ts'
import { nodeWith, usedDisk, withDisks, withGuest, withPools, withStorage } from './testing/situations.ts'

const mib = 1024 ** 2
const diskD = (...rest: [string[]?, Parameters<typeof diskRows>[2]?]) =>
  withDisks(diskRows('d', ...rest), diskRows('e'))
const reported = (parts: Parameters<typeof reportOf>[1]): Situation => ({
  'disks.report': reportOf([...usualNode.disks, ...diskRows('d', ['ext4']), ...diskRows('e')], {
    mounts: rootMounts,
    ...parts,
  }),
})
const emptyGroup = (name: string, ...devices: string[]): Situation => ({
  ...diskD([], { used: 'LVM' }),
  'GET /nodes/{node}/disks/lvm': {
    children: [...usualNode.groups, { name, size: 9, free: 9, children: devices.map((device) => ({ name: device })) }],
  },
})
const untraced = {
  zfspool: [{ pool: 'gone' }, 'ZFS zfs_member crypto_LUKS'],
  lvm: [{ vgname: 'gone' }, 'LVM linux_raid_member crypto_LUKS'],
  lvmthin: [{ vgname: 'gone' }, 'LVM linux_raid_member crypto_LUKS'],
  dir: [{ path: '/mnt/gone', is_mountpoint: '1' }, 'ext4 xfs btrfs linux_raid_member crypto_LUKS'],
  btrfs: [{ path: '/mnt/gone', is_mountpoint: '1' }, 'btrfs'],
} as const
const stackedOn = (source: string) => reported({ mounts: [`/srv ${source} ext4`, ...rootMounts] })
const boot = `System currently booted with uefi\n${[1, 2].map((id) => `0000-000${id} is configured with: uefi (versions: 6.8)`).join('\n')}`

const ofNode: Row[] = [
  ['it is OSD 0 of Ceph', diskD([], { osdid: 0 }), 'disks.in-use'],
  ['it is no OSD', diskD([], { osdid: -1 }), null],
  ...['Device Mapper', 'mpath_member', 'ceph_bluestore'].map((used): Row => [
    `one partition holds ${used}`,
    diskD(['ntfs', used]),
    'disks.in-use',
  ]),
  ['it is mounted without partitions', diskD([], { used: 'xfs', mounted: 1 }), 'disks.in-use'],
  [
    'it has Btrfs, and another disk’s ext4 is mounted',
    withDisks(diskRows('d', ['btrfs']), diskRows('e', ['ext4*'])),
    null,
  ],
  [
    'it has ext4, and another disk’s Btrfs is mounted',
    withDisks(diskRows('d', ['ext4']), diskRows('e', ['btrfs*'])),
    null,
  ],
  ['its empty volume group has a second disk', emptyGroup('old', '/dev/sdd', '/dev/sde'), 'disks.of-group'],
  ['its empty volume group has an unknown device', emptyGroup('old', '/dev/sdd', '/dev/md0'), 'disks.of-group'],
  ...['spares', 'cache', 'logs'].map((role): Row => [
    `it is among a pool’s ${role}`,
    withPools(zfsPool('tank', [], { children: [vdev('tank', member('B')), vdev(role, member('D'))] })),
    'disks.of-pool',
  ]),
  [
    'a mount unit expects it',
    { 'GET /nodes/{node}/disks/directory': [{ path: '/mnt/x', device: '/dev/sdd1', type: 'ext4' }] },
    'disks.to-be-mounted',
  ],
  ['fstab expects it, but it is empty', { ...diskD(), ...reported({ fstab: '/dev/sdd /mnt/x ext4' }) }, null],
  [
    'the root disk has a boot loader too',
    reported({ boot, links: { 'by-uuid/0000-0001': 'sdd1', 'by-uuid/0000-0002': 'sda2' } }),
    null,
  ],
  ['another disk has its serial number', withDisks(diskRows('d'), diskRows('e', [], { serial: 'D' })), 'disks.missing'],
  ...Object.entries(untraced).flatMap(([type, [place, contents]]) =>
    [...contents.split(' '), 'ntfs'].map((used): Row => [
      `it holds ${used}, and a storage of type ${type} cannot be traced`,
      { ...diskD([used]), ...withStorage({ storage: 'gone', type, ...place }) },
      used === 'ntfs' ? null : 'disks.maybe-of-storage',
    ]),
  ),
  [
    'a pool without a storage cannot be traced',
    { ...diskD(zfsParts), ...withPools(zfsPool('tank', [member('X')])), 'GET /storage': [] },
    'disks.maybe-of-storage',
  ],
  [
    'it may be below a mounted RAID',
    { ...diskD(['linux_raid_member']), ...stackedOn('/dev/md0') },
    'disks.maybe-of-storage',
  ],
  [
    'it may be below an encrypted mount',
    { ...diskD(['crypto_LUKS']), ...stackedOn('/dev/mapper/vault') },
    'disks.maybe-of-storage',
  ],
  ['it is encrypted, and all mounts are traced', diskD(['crypto_LUKS']), null],
  ['it cannot be part of a mounted RAID', stackedOn('/dev/md0'), null],
]

const web = { vmid: 101, name: 'web', config: {}, backups: [], isHidden: false, isRunning: false }
const onPath = (path: string, device = 'sdd') => reported({ links: { [`by-path/pci-0000:${path}`]: device } })
const passing = (hostpci0: string, ...more: Situation[]) => combine(withGuest({ hostpci0 }), ...more)
const card = (id: string, pciClass: string): Situation => ({
  'GET /nodes/{node}/hardware/pci': [{ id: `0000:${id}`, class: pciClass }],
})
const usb = withGuest({ usb0: 'host=1-2' })
const mappings: Situation = {
  'GET /cluster/mapping/pci': [
    { id: 'gpu', map: ['node=alder,path=0000:02:00.0', 'node=beech,path=0000:01:00.0'] },
    { id: 'hba', map: ['node=alder,path=0000:01:00.0'] },
  ],
}
function refuse(): never {
  throw new ReadRefused('Permission check failed')
}

const ofGuests: Row[] = [
  [
    'one of two configurations is unread',
    { 'disks.guests': [web, { ...web, vmid: 102, config: null }] },
    'disks.guests-unread',
  ],
  ['a VM has one of its partitions', withGuest({ scsi1: linkOf('D', 1) }), 'disks.of-guest'],
  [
    'a VM has a RAID that it may be in',
    { ...withGuest({ scsi1: '/dev/md0' }), ...diskD(['linux_raid_member']) },
    'disks.maybe-of-guest',
  ],
  [
    'a VM has an encrypted volume',
    { ...withGuest({ scsi1: '/dev/mapper/vault' }), ...diskD(['crypto_LUKS']) },
    'disks.maybe-of-guest',
  ],
  [
    'a VM has a RAID by its ID',
    { ...withGuest({ scsi1: '/dev/disk/by-id/md-name-a' }), ...diskD(['linux_raid_member']) },
    'disks.maybe-of-guest',
  ],
  ['a VM has a RAID that it cannot be in', withGuest({ scsi1: '/dev/md0' }), null],
  [
    'it is encrypted, and a guest has another device',
    { ...withGuest({ dev0: '/dev/net/tun' }), ...diskD(['crypto_LUKS']) },
    null,
  ],
  ['a running VM has it', withGuest({ scsi1: '/dev/sdd' }, { isRunning: true }), 'disks.of-guest'],
  [
    'a VM has it by its WWN',
    { ...withGuest({ scsi1: '/dev/disk/by-id/wwn-0x5001' }), ...diskD([], { wwn: '0x5001' }) },
    'disks.of-guest',
  ],
  ['a VM has it as the second of two', withGuest({ args: '-hda /dev/sdz -hdb /dev/sdd' }), 'disks.of-guest'],
  ...['uuid', 'label'].flatMap((kind): Row[] => {
    const unknown = withGuest({ scsi1: `/dev/disk/by-${kind}/x` })
    return [
      [
        `a VM has an unknown ${kind}`,
        { ...unknown, ...reported({ links: { [`by-${kind}/y`]: 'sdd1' } }) },
        'disks.maybe-of-guest',
      ],
      [`it is empty, and so has no ${kind}`, { ...unknown, ...diskD() }, null],
    ]
  }),
  [
    'a VM has another path than its own',
    { ...withGuest({ scsi1: '/dev/disk/by-path/x' }), ...onPath('01:00.0-ata-1') },
    null,
  ],
  [
    'only another disk’s path is known',
    passing('01:00', diskD(), onPath('00:17.0-ata-1', 'sde')),
    'disks.maybe-of-guest',
  ],
  ['a VM has its controller among others', passing('02:00;01:00', onPath('01:00.0-ata-1')), 'disks.of-guest'],
  ['a VM may have its controller among others', passing('host=02:00;01:00'), 'disks.maybe-of-guest'],
  ['the address is in upper case', passing('0A:00', card('0a:00.0', '0x010601')), 'disks.maybe-of-guest'],
  ['a mapping has its controller', passing('mapping=hba', mappings, onPath('01:00.0-ata-1')), 'disks.of-guest'],
  ['a mapping has that address on another node', passing('mapping=gpu', mappings), null],
  [
    'the mappings cannot be read',
    passing('mapping=gpu', { 'GET /cluster/mapping/pci': refuse }),
    'disks.maybe-of-guest',
  ],
  [
    'the devices cannot be read',
    passing('02:00', { 'GET /nodes/{node}/hardware/pci': refuse }),
    'disks.maybe-of-guest',
  ],
  ...Object.entries({ nvme: '0x010802', usb: '0x0c0330' }).flatMap(([type, pciClass]): Row[] => [
    [
      `a VM may have its ${type} controller`,
      passing('03:00', card('03:00.0', pciClass), diskD([], { type })),
      'disks.maybe-of-guest',
    ],
    [`it is no ${type} disk`, passing('03:00', card('03:00.0', pciClass)), null],
  ]),
  ['the node sees it while the VM with a controller runs', withGuest({ hostpci0: '01:00' }, { isRunning: true }), null],
  ['a VM has a USB device, which it is not', usb, null],
  ['its path shows a USB adapter', { ...usb, ...onPath('00:14.0-usb-0:2') }, 'disks.maybe-of-guest'],
  ['nothing shows how it is attached', { ...usb, ...diskD([], { by_id_link: undefined }) }, 'disks.maybe-of-guest'],
  ['the USB port is for SPICE', { ...withGuest({ usb0: 'spice' }), ...diskD([], { type: 'usb' }) }, null],
  ['one claim of two is certain', withGuest({ scsi1: '/dev/disk/by-path/x', scsi2: '/dev/sdd' }), 'disks.of-guest'],
]
testChecks('disk-wipe', usedDisk, [...ofNode, ...ofGuests])
testGuard('disk-wipe', 'wipe-sdd', usedDisk, [
  ['an equal disk has its path', diskD(['ext4'], { serial: 'X' }), 'disks.changed'],
  ['only its path has changed', withDisks(diskRows('e', ['ext4'], { serial: 'D' })), 'disks.changed'],
])
testLocks('disk-wipe', usedDisk, [['it wipes D', {}, ['node alder shared', 'storage alder:D']]])

const health = (serial: string, state: object): Situation => ({
  'disks.health': {
    disks: [
      { devpath: '/dev/sda', serial: 'A' },
      { devpath: '/dev/sdx', serial, ...state },
    ],
    readAt: null,
    histories: new Map(),
  },
})
const mirror = nodeWith({ serial: 'D', mirror: 'E', type: 'zfspool', storage: 'ssd' })
const secondHasData = withDisks(diskRows('d'), diskRows('e', ['ext4']))
testChecks('disk-use', mirror, [
  ['the second disk has data', secondHasData, 'disks.not-empty'],
  ['it is its own mirror', { input: { mirror: 'D' } }, 'disk-use.no-mirror'],
  ['the sizes differ by 16 MiB', diskD([], { size: diskBytes - 16 * mib }), null],
  ['they differ by more', diskD([], { size: diskBytes - 17 * mib }), 'disk-use.sizes'],
  ['its mount point is in use', reported({ mounts: [...rootMounts, '/ssd nas:/a nfs'] }), 'disk-use.place-taken'],
  [
    'a pool that is mounted elsewhere has the name',
    { ...withPools(zfsPool('ssd', [member('B')])), ...reported({ mounts: ['/srv ssd zfs'] }) },
    'disk-use.place-taken',
  ],
  [
    'a directory’s mount point is in use',
    { input: { type: 'dir', mirror: undefined }, ...reported({ mounts: ['/mnt/pve/ssd nas:/a nfs'] }) },
    'disk-use.place-taken',
  ],
  ...['etc', 'usr', 'var', 'boot', 'root', 'rpool'].map((storage): Row => [
    `it would be mounted over /${storage}`,
    { input: { storage } },
    'disk-use.reserved',
  ]),
])
testGuard('disk-use', 'create', mirror, [
  ['the second disk gets data', secondHasData, 'disks.changed'],
  ['a VM gets the second disk', withGuest({ scsi1: linkOf('E') }), 'disks.of-guest'],
])
testConfirmation('disk-use', combine(mirror, { input: { wipe: true } }), [
  ['both are empty', {}, null],
  ['one has data', secondHasData, 'E'],
  ['both have', withDisks(diskRows('d', ['xfs']), diskRows('e', ['xfs'])), 'D E'],
])
test.each([
  [{}, undefined, 'none'],
  [secondHasData, 'disk-wipe.declaration', 'lost'],
])('only wiping needs a declaration (%#)', async (change, key, data) => {
  const { plan } = await planIn('disk-use', combine(mirror, change, { input: { wipe: true } }))
  expect([plan.declares?.key, plan.impact.data]).toEqual([key, data])
})
testLocks('disk-use', mirror, [
  ['it is a mirror', {}, ['node alder shared', 'storage alder:D', 'storage alder:E', 'storage ssd']],
])

const replacement = nodeWith({ pool: 'tank', old: 'C', serial: 'D' })
for (const [id, situation] of [
  ['disk-use', mirror],
  ['zfs-disk-replace', replacement],
] as const)
  testWarning('disks.failing')(id, situation, [
    ['it has failed SMART', health('D', { health: 'FAILED!' }), true],
    ['it has bad sectors', health('D', { badSectors: 1 }), true],
    ['another disk has', health('C', { badSectors: 1 }), false],
  ])

const tank = (members: Parameters<typeof mirrorOf>, more = {}) => withPools(zfsPool('tank', mirrorOf(...members), more))
const missing = { name: '1234', state: 'UNAVAIL', msg: 'was /dev/sdx' }
const seenAt = (...paths: string[]): Situation => ({
  ...tank([member('B'), missing]),
  input: { old: 'GONE0' },
  'disks.health': {
    disks: [],
    readAt: null,
    histories: new Map(
      paths.map((poolPath, at) => [`GONE${at}`, { firstSeenAt: 0, lastSeenAt: 0, badSectors: [], poolPath }]),
    ),
  },
})
testChecks('zfs-disk-replace', replacement, [
  ['the new disk just fits', diskD([], { size: diskBytes - 1014 * mib }), null],
  ['it lacks one byte', diskD([], { size: diskBytes - 1014 * mib - 1 }), 'zfs-replace.too-small'],
  ['only another pool exists', { input: { pool: 'other' } }, 'zfs.missing'],
  ['the old disk is named by its GUID', { ...seenAt(), input: { old: '1234' } }, null],
  ['one disk had the missing member’s path', seenAt('/dev/sdx', '/dev/sdy'), null],
  ['two disks had it', seenAt('/dev/sdx', '/dev/sdx'), 'zfs-replace.no-member'],
  [
    'the old disk is a cache',
    tank([], { children: [vdev('tank', member('B')), vdev('cache', member('C'))] }),
    'zfs-replace.no-member',
  ],
  ['the old disk is a log', tank([], { children: [vdev('tank', member('B')), vdev('logs', member('C'))] }), null],
  [
    'only a partition or another disk has a link',
    { ...diskD([], { by_id_link: undefined }), ...reported({ links: { 'by-id/x-part1': 'sdd1', 'by-id/y': 'sde' } }) },
    'zfs-replace.no-link',
  ],
])
testWarning('zfs-replace.size-unknown')('zfs-disk-replace', replacement, [
  ['no member has a full copy', tank([member('C', { state: 'FAULTED' })]), true],
])
testWarning('zfs-replace.other-data')('zfs-disk-replace', replacement, [
  ['the old disk only has the pool', {}, false],
  [
    'it has another partition',
    {
      input: { old: 'E' },
      ...tank([member('B'), member('E')]),
      ...withDisks(diskRows('d'), diskRows('e', ['ZFS', 'ext4'])),
    },
    true,
  ],
])
testLocks('zfs-disk-replace', replacement, [
  ['D joins tank', {}, ['node alder shared', 'storage alder:tank', 'storage alder:D']],
])
test('a replacement erases a disk, and cannot be undone', async () => {
  expect((await planIn('zfs-disk-replace', replacement)).plan).toMatchObject({
    effects: [{ kind: 'erases-disk' }],
    impact: { irreversible: true },
  })
})

const resilvered = { scan: 'resilvered 1T in 01:00:00 with 0 errors' }
test.each<[string, Situation, string]>([
  ['the old disk is still a member', tank([member('C'), member('D')], resilvered), 'zfs-replace.old-attached'],
  [
    'the new disk is degraded',
    tank([member('B'), member('D', { state: 'DEGRADED' })], resilvered),
    'zfs-replace.new-failed',
  ],
  [
    'it had errors',
    tank([member('B'), member('D')], { scan: 'resilvered 1T in 01:00:00 with 2 errors' }),
    'zfs.damaged',
  ],
  ['it has not begun', tank([member('B'), member('D')]), 'zfs-replace.progress'],
  [
    'the new disk still waits for it',
    tank([member('B'), member('D', { msg: '(resilvering)' })], resilvered),
    'zfs-replace.progress',
  ],
])('a resilver is not complete if %s', async (_, change, key) => {
  const step = await plannedStep('zfs-disk-replace', 'resilver', replacement)
  expect(await step.verify(readerFor(combine(replacement, change)), null)).toMatchObject({ key })
})

const root = mirroredNode()
const bootPool = nodeWith({ pool: 'rpool', old: 'B', serial: 'D' }, root)
const besideRoot = (...rest: [string[], object?]): Situation => ({
  'GET /nodes/{node}/disks/list': [...root.disks, ...diskRows('d', ...rest)],
})
testChecks('zfs-disk-replace', bootPool, [
  ['the boot partitions just fit', besideRoot([], { size: diskBytes - 510 * mib }), null],
  ['they do not', besideRoot([], { size: diskBytes - 511 * mib }), 'zfs-replace.too-small'],
])
testVerify('zfs-disk-replace', 'partition', bootPool, [
  ['all partitions exist', besideRoot([...bootParts, 'ZFS']), 'succeeds'],
  ['that for ZFS is missing', besideRoot(bootParts), 'fails'],
])
testGuard('zfs-disk-replace', 'partition', bootPool, [['the new disk gets data', besideRoot(['LVM']), 'disks.changed']])
testSteps('zfs-disk-replace', bootPool, [
  [
    'the root cannot be traced to rpool',
    { 'disks.report': { ...root.report!, mounts: [] } },
    'partition boot-loader replace resilver',
  ],
])

testChecks(
  'storage-add-existing',
  { ...nodeWith({ type: 'lvm', source: 'old', storage: 'old' }), ...emptyGroup('old', '/dev/sdd', '/dev/sde') },
  [
    ['one of its disks is an OSD', diskD([], { osdid: 3 }), 'add-existing.missing'],
    ['Ceph has named it', { ...emptyGroup('ceph-1', '/dev/sdd'), input: { source: 'ceph-1' } }, 'add-existing.missing'],
    ['a VM has one of its disks', withGuest({ scsi1: linkOf('E') }), 'add-existing.missing'],
    ['a VM has another disk', withGuest({ scsi1: linkOf('B') }), null],
    [
      'it holds a thin pool',
      { 'GET /nodes/{node}/disks/lvmthin': [{ vg: 'old', lv: 'data' }] },
      'add-existing.missing',
    ],
    ['another storage has it', withStorage({ storage: 'twin', type: 'lvm', vgname: 'old' }), 'add-existing.missing'],
  ],
)
const exported = {
  ...nodeWith({ type: 'zfspool', source: 'old', storage: 'old' }),
  ...diskD(zfsParts),
  beech: null,
  cedar: null,
}
testChecks('storage-add-existing', exported, [
  ['a pool of that name is imported', { input: { source: 'tank' } }, 'add-existing.missing'],
  [
    'another storage has the pool',
    withStorage({ storage: 'twin', type: 'zfspool', pool: 'old' }),
    'add-existing.missing',
  ],
  ['a volume group is wanted', { input: { type: 'lvm' } }, 'add-existing.missing'],
])
testWarning('add-existing.import-risk')('storage-add-existing', exported, [['the pool is imported by force', {}, true]])
