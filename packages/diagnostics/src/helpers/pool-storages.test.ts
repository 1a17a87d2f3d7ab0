import { expect, test } from 'vitest'
import { testReading, storage } from '../testing/inputs.ts'
import { storagesOnThinPool, storagesOnZfsPool } from './pool-storages.ts'

const configs = [
  { storage: 'local', type: 'dir', path: '/var/lib/vz' },
  { storage: 'local-zfs', type: 'zfspool', pool: 'rpool/data' },
  { storage: 'dumps', type: 'dir', path: '/tank/dumps' },
  { storage: 'tank', type: 'zfspool', pool: 'tank' },
  { storage: 'tank2', type: 'zfspool', pool: 'tank2' },
  { storage: 'fast', type: 'lvmthin', vgname: 'ssd', thinpool: 'data' },
  { storage: 'slow', type: 'lvmthin', vgname: 'hdd', thinpool: 'data' },
]
const input = {
  storageConfig: testReading(configs),
  storages: testReading(
    ['a', 'b'].flatMap((node) => configs.map((config) => storage(node, config.storage, { kind: config.type }))),
  ),
}

test('finds the storages of one node on a ZFS pool', () => {
  expect(storagesOnZfsPool('a', 'rpool', input).map(({ id }) => id)).toEqual(['a/local', 'a/local-zfs'])
  expect(storagesOnZfsPool('b', 'tank', input).map(({ id }) => id)).toEqual(['b/dumps', 'b/tank'])
})

test('tells two thin pools apart', () => {
  const [ssd, hdd] = [
    { vg: 'ssd', lv: 'data' },
    { vg: 'hdd', lv: 'data' },
  ]
  expect(storagesOnThinPool('a', hdd, [ssd, hdd], input)).toEqual([{ kind: 'storage', id: 'a/slow' }])
})
