import { expect, test } from 'vitest'
import { testReading, storage } from '../testing/inputs.ts'
import { storagesOnThinPool } from './pool-storages.ts'

const configs = [
  { storage: 'fast', type: 'lvmthin', vgname: 'ssd', thinpool: 'data' },
  { storage: 'slow', type: 'lvmthin', vgname: 'hdd', thinpool: 'data' },
]
const input = {
  storageConfig: testReading(configs),
  storages: testReading(
    ['a', 'b'].flatMap((node) => configs.map((config) => storage(node, config.storage, { kind: config.type }))),
  ),
}

test('tells two thin pools apart', () => {
  const [ssd, hdd] = [
    { vg: 'ssd', lv: 'data' },
    { vg: 'hdd', lv: 'data' },
  ]
  expect(storagesOnThinPool('a', hdd, [ssd, hdd], input)).toEqual([{ kind: 'storage', id: 'a/slow' }])
})
