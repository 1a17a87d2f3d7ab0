import { expect, test } from 'vitest'
import { zfsPoolOf } from './pool-of-storage.ts'

const mount = (path: string, source: string, type = 'zfs') => ({ path, source, type })
const zfsRoot = mount('/', 'rpool/ROOT/pve-1')
const nothing = { pools: [], storages: [], mounts: null }

test.each([
  ['it is below an imported pool', '/tank/dump', { pools: ['tank'] }, 'tank'],
  [
    'another storage names the missing pool',
    '/tank/dump',
    { storages: [{ type: 'zfspool', pool: 'tank/vm' }] },
    'tank',
  ],
  ['the pool was mounted there', '/srv/dump', { mounts: [zfsRoot, mount('/srv', 'tank/srv')] }, 'tank'],
  ['it was seen on a pool that is gone', '/srv/dump', { pools: ['rpool'], mounts: [zfsRoot], former: 'tank' }, 'tank'],
  [
    'another file system is mounted there',
    '/tank/dump',
    { former: 'tank', mounts: [mount('/tank', '/dev/sdb1', 'ext4')] },
    null,
  ],
  ['it is on a ZFS root', '/dump', { pools: ['rpool'], mounts: [zfsRoot] }, 'rpool'],
  ['it is the installer’s, and the mounts are not known', '/var/lib/vz', { pools: ['rpool'] }, 'rpool'],
  ['only its name begins like a pool’s', '/tanker', { pools: ['tank'] }, null],
])('the pool of a directory if %s', (_, path, known, pool) => {
  expect(zfsPoolOf({ type: 'dir', path }, { ...nothing, ...known })).toBe(pool)
})
