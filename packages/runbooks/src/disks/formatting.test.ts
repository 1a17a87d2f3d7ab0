import {
  diskBytes,
  diskRows,
  linkOf,
  member,
  reportOf,
  rootMounts,
  usualNode,
  zfsParts,
  zfsPool,
} from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { exportPlan } from '../export/export.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks, testGuard, type Row } from '../testing/tables.ts'
import { testWrite } from '../testing/writes.ts'
import { nodeWith, usedDisk, withDisks, withGuest, withPools, withStorage } from './testing/situations.ts'

const inGroup = (free: number): Situation => ({
  ...withDisks(diskRows('d', [], { used: 'LVM' })),
  'GET /nodes/{node}/disks/lvm': {
    children: [...usualNode.groups, { name: 'old', size: 9, free, children: [{ name: '/dev/sdd' }] }],
  },
})
const behind = (controller: string): Situation => ({
  ...withGuest({ hostpci0: '01:00' }),
  'disks.report': reportOf(diskRows('d'), {
    mounts: rootMounts,
    links: { [`by-path/pci-0000:${controller}.0-ata-1`]: 'sdd' },
  }),
})

const uses: Row[] = [
  ['a VM has it by its ID', withGuest({ scsi1: linkOf('D') }), 'disks.of-guest'],
  ['a VM has it in its arguments', withGuest({ args: '-drive file=/dev/sdd,if=virtio' }), 'disks.of-guest'],
  ['a VM has another disk', withGuest({ scsi1: linkOf('GONE'), dev0: '/dev/dri/card0' }), null],
  ['a VM has a disk by an unknown path', withGuest({ scsi1: '/dev/disk/by-path/pci-1' }), 'disks.maybe-of-guest'],
  ['a hidden VM has it', withGuest({ scsi1: '/dev/sdd' }, { isHidden: true }), 'disks.of-other-guest'],
  ['a VM of another node has it', withGuest({ scsi1: linkOf('D') }, { vmid: 7 }), 'disks.of-other-guest'],
  ['a VM of another node has its own sdd', withGuest({ scsi1: '/dev/sdd' }, { vmid: 7 }), null],
  ['a stopped VM has its controller', behind('01:00'), 'disks.of-guest'],
  ['a stopped VM has another controller', behind('00:17'), null],
  ['a stopped VM may have its controller', withGuest({ hostpci0: 'mapping=hba' }), 'disks.maybe-of-guest'],
  ['a stopped VM has a GPU', withGuest({ hostpci0: '0000:02:00.0' }), null],
  [
    'a stopped VM may have it by USB',
    { ...withGuest({ usb0: 'host=1-2' }), ...withDisks(diskRows('d', [], { type: 'usb' })) },
    'disks.maybe-of-guest',
  ],
  ['a configuration is unread', withGuest(null), 'disks.guests-unread'],
  ['a pool has it', withPools(zfsPool('tank', [member('D')])), 'disks.of-pool'],
  ['a volume group with volumes has it', inGroup(1), 'disks.of-group'],
  [
    'an empty storage has it',
    { ...inGroup(9), ...withStorage({ storage: 'old', type: 'lvm', vgname: 'old' }) },
    'disks.of-storage',
  ],
  [
    'it has failed to mount',
    {
      ...withDisks(diskRows('d', ['ext4'])),
      'disks.report': reportOf(diskRows('d', ['ext4']), {
        links: { 'by-uuid/1': 'sdd1' },
        fstab: 'UUID="1" /mnt/x ext4',
      }),
    },
    'disks.to-be-mounted',
  ],
  [
    'it has the only boot loader',
    {
      'disks.report': reportOf(diskRows('d', ['EFI']), {
        links: { 'by-uuid/0000-0001': 'sdd1' },
        boot: 'System currently booted with uefi\n0000-0001 is configured with: uefi (versions: 6.8)',
      }),
    },
    'disks.boots',
  ],
  ['it is mounted', withDisks(diskRows('d', ['ext4*'])), 'disks.in-use'],
  ['it may be part of a mounted Btrfs', withDisks(diskRows('d', ['btrfs']), diskRows('e', ['btrfs*'])), 'disks.in-use'],
  [
    'it may be a storage’s exported pool',
    { ...withDisks(diskRows('d', zfsParts)), ...withPools() },
    'disks.maybe-of-storage',
  ],
]
const swapped: Row = [
  'another disk has its path',
  withDisks(diskRows('d', [], { serial: 'E' }), diskRows('e', [], { serial: 'D' })),
  'disks.changed',
]

testChecks('disk-wipe', usedDisk, [
  ...uses,
  ['it is gone', withDisks(), 'disks.missing'],
  ['a failed creation has left an empty group', inGroup(9), null],
])
testGuard('disk-wipe', 'wipe-sdd', usedDisk, [
  ...uses,
  swapped,
  ['it has other content', withDisks(diskRows('d', ['xfs'])), 'disks.changed'],
])
testWarnings('disk-wipe', usedDisk, [
  ['it may be part of a pool', withDisks(diskRows('d', zfsParts)), 'disks.holds-pool'],
])
testWrite('disk-wipe', 'wipe-sdd', usedDisk, {
  sends: 'PUT /nodes/alder/disks/wipedisk disk=/dev/sdd',
  done: withDisks(diskRows('d')),
  notDone: { 'the disk is gone': withDisks() },
})

const newDisk = nodeWith({ serial: 'D', storage: 'ssd' })
const ssdOn = (nodes: string) => withStorage({ storage: 'ssd', type: 'lvmthin', vgname: 'ssd', thinpool: 'ssd', nodes })
const mirror = { input: { type: 'zfspool', mirror: 'E' } }

testChecks('disk-use', newDisk, [
  ...uses,
  ['it has partitions', usedDisk, 'disks.not-empty'],
  ['there is no quorum', { quorate: false }, 'check.quorum-lost'],
  ['the node has this storage', ssdOn('alder'), 'storage-add.taken'],
  ['another node has the same storage', ssdOn('beech'), null],
  ['another node has it with another type', { ...ssdOn('beech'), input: { type: 'dir' } }, 'storage-add.taken'],
  ['a volume group has the name', { input: { storage: 'pve' } }, 'disk-use.place-taken'],
  ['ZFS reserves the name', { input: { storage: 'mirror1', type: 'zfspool' } }, 'disk-use.reserved'],
  ['LVM is to be mirrored', { input: { mirror: 'E' } }, 'disk-use.no-mirror'],
  ['the mirror is in use', { input: { type: 'zfspool', mirror: 'B' } }, 'disks.of-pool'],
  [
    'the mirror is larger',
    { ...mirror, ...withDisks(diskRows('d'), diskRows('e', [], { size: 2 * diskBytes })) },
    'disk-use.sizes',
  ],
  ['the metadata would fill it', withDisks(diskRows('d', [], { size: 2 * 1024 ** 3 })), 'disk-use.too-small'],
])
testGuard('disk-use', 'create', newDisk, [...uses, swapped, ['it has got partitions', usedDisk, 'disks.changed']])
testCalls('disk-use', newDisk, [
  [
    'it is for backups',
    { input: { type: 'dir' } },
    ['POST /nodes/alder/disks/directory name=ssd device=/dev/sdd add_storage=1'],
  ],
  [
    'it is a mirror',
    mirror,
    [
      'POST /nodes/alder/disks/zfs name=ssd devices=/dev/sdd,/dev/sde raidlevel=mirror add_storage=1',
      'PUT /storage/ssd sparse=1',
    ],
  ],
])
testWrite('disk-use', 'create', newDisk, {
  sends: 'POST /nodes/alder/disks/lvmthin name=ssd device=/dev/sdd add_storage=1',
  done: { ...ssdOn('alder'), ...inGroup(1) },
  notDone: {
    'only another node has the storage': ssdOn('beech'),
    'the storage is on another disk': withDisks(diskRows('d')),
  },
})

test.each(['disk-wipe', 'disk-use'] as const)(
  '%s wipes only as root, with the serial number, and from no script',
  async (runbook) => {
    const { plan, input } = await planIn(runbook, combine(usedDisk, { input: { storage: 'ssd', wipe: true } }))
    expect(plan).toMatchObject({
      confirm: 'D',
      needsRoot: true,
      impact: { data: 'lost' },
      effects: [{ kind: 'erases-disk' }],
    })
    expect(plan.checks[0]?.says.params?.['partitions']).toMatch(/^ext4 /)
    expect(exportPlan('shell', { ...plan, input, configs: {}, translate: ({ key }) => key }).text).toBeNull()
  },
)

const oldGroup = { ...nodeWith({ type: 'lvm', source: 'old', storage: 'old' }), ...inGroup(1) }
const foreignPool = { input: { type: 'zfspool' }, ...withDisks(diskRows('e', zfsParts)), beech: null, cedar: null }

testChecks('storage-add-existing', oldGroup, [
  ['it is a storage already', { input: { type: 'lvmthin', source: 'pve/data' } }, 'add-existing.missing'],
  ['it is inside a VM’s disk', withGuest({ scsi1: linkOf('D') }), 'add-existing.missing'],
  ['the name is taken', { input: { storage: 'nas' } }, 'storage-add.taken'],
  ['the pool to import is a VM’s', { ...foreignPool, ...withGuest({ scsi1: linkOf('E') }) }, 'add-existing.missing'],
  ['the pool to import is a root pool', combine(foreignPool, { input: { source: 'rpool' } }), 'add-existing.missing'],
])
testCalls('storage-add-existing', oldGroup, [
  ['it is new', {}, ['POST /storage storage=old type=lvm vgname=old content=images,rootdir nodes=alder']],
  [
    'another node has it',
    withStorage({ storage: 'old', type: 'lvm', vgname: 'old', nodes: 'beech' }),
    ['PUT /storage/old nodes=alder,beech'],
  ],
])
testWrite('storage-add-existing', 'import', combine(oldGroup, foreignPool), {
  sends: `alder: zpool import -f -d ${linkOf('E', 1)} old`,
  done: withPools(zfsPool('old', [member('E')])),
})
