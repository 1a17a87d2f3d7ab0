import { expect, test } from 'vitest'
import { backupStatusOf } from './backups.ts'

const rootfs = 'local-lvm:vm-101-disk-0,size=8G'

test.each([
  ['all volumes in the backup', { rootfs, mp0: 'local-lvm:vm-101-disk-1,mp=/photos,backup=1' }, 900],
  ['a folder of the node', { rootfs, mp0: '/tank/photos,mp=/photos' }, null],
  ['a volume outside the backup', { rootfs, mp0: 'local-lvm:vm-101-disk-1,mp=/photos' }, null],
  ['a directory through virtiofs', { virtiofs0: 'photos' }, null],
  ['settings that were not read', null, null],
])('a guest with %s has a safety copy from %s', (_, values, okAt) => {
  const poller = {
    readAt: () => 1000,
    clusterState: () => ({ guests: new Map([['101', { lastBackup: { at: 900 } }]]) }),
    gathered: () => ({ inputs: { guestConfigs: { read: new Map(values ? [['101', { value: { values } }]] : []) } } }),
  }
  expect(backupStatusOf(poller as never, 1000)?.guests.get('101')).toEqual({ okAt })
})
