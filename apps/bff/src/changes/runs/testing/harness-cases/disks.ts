import type { HarnessCase } from '../harness-rig.ts'

const node = 'proxmox'
const [bootDisk, dataDisk] = ['S649NX0T731051', 'WD-WX12D3456789']
const zfsNode = { scenario: 'zfs-at-home', withConfigs: true } as const
const plug = (more: object = {}) => ({
  type: 'disk-plug',
  node,
  disk: { devpath: '/dev/sdx', serial: 'NEW', size: 5e12, ...more },
})

export const diskCases: readonly HarnessCase[] = [
  { ...zfsNode, runbook: 'disk-wipe', input: { node, serial: 'NEW' }, prepare: [plug({ partitions: ['ntfs'] })] },
  {
    ...zfsNode,
    runbook: 'disk-use',
    input: { node, serial: 'NEW', storage: 'attic', type: 'zfspool' },
    prepare: [plug()],
    refusesTwice: 'disks.of-pool',
  },
  {
    ...zfsNode,
    runbook: 'storage-add-existing',
    input: { node, type: 'lvm', source: 'old', storage: 'attic' },
    prepare: [plug({ group: 'old' })],
  },
  {
    ...zfsNode,
    runbook: 'zfs-pool-import',
    input: { node, pool: 'tank' },
    prepare: [{ type: 'zfs-pool-lose', node, pool: 'tank' }],
  },
  {
    ...zfsNode,
    runbook: 'storage-retire',
    input: { storage: 'tank', target: 'local-zfs' },
    prepare: [{ type: 'guest-set', vmid: 101, config: { scsi0: 'tank:vm-101-disk-0,size=8G' } }],
  },
  {
    ...zfsNode,
    runbook: 'guest-zfs-snapshots-delete',
    input: { vmid: 100, newerThan: 'before-upgrade', names: ['autosnap_after_before-upgrade'] },
    ssh: true,
  },
  { ...zfsNode, runbook: 'zfs-scrub', input: { node, pool: 'tank' } },
  {
    ...zfsNode,
    runbook: 'zfs-clear-errors',
    input: { node, pool: 'tank' },
    prepare: [{ type: 'zfs-errors-add', node, serial: dataDisk }],
  },
  {
    ...zfsNode,
    runbook: 'disk-make-bootable',
    input: { node, serial: bootDisk },
    prepare: [{ type: 'boot-loader-remove', node, serial: bootDisk }],
  },
  {
    ...zfsNode,
    runbook: 'zfs-disk-replace',
    input: { node, pool: 'rpool', old: bootDisk, serial: 'NEW' },
    prepare: [plug()],
    refusesTwice: 'zfs-replace.no-member',
  },
]
