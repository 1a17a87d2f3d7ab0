import { expect, test } from 'vitest'
import { acceptsData, isStorageActive, isStorageMeasured, dependentStoragesOf, storageVerdict } from './storage.ts'

const fault = (reason: string) => ({ fault: { reason, since: 5, error: null } })

test.each<[object, string]>([
  [{}, 'usable'],
  [{ unknown: 'statistics-stalled' }, 'unknown'],
  [{ state: 'unknown', unknown: 'not-read-yet' }, 'unknown'],
  [{ state: 'unknown', unknown: 'read-failed' }, 'unusable inactive'],
  [{ state: 'unknown', unknown: 'node-offline' }, 'unusable node-offline'],
  [fault('hangs'), 'unusable hangs 5'],
  [fault('data-full'), 'full data-full 5'],
  [fault('metadata-full'), 'full metadata-full 5'],
])('a storage with %j is: %s', (values, expected) => {
  const { state, reason, since } = storageVerdict({ state: 'available', unknown: null, fault: null, ...values })
  expect([state, reason, since].join(' ').trim()).toBe(expected)
})

test.each<[object, boolean[]]>([
  [{}, [true, true, true]],
  [{ unknown: 'statistics-stalled' }, [true, true, true]],
  [fault('data-full'), [true, true, false]],
  [fault('hangs'), [true, false, false]],
  [{ state: 'unknown', unknown: 'not-read-yet' }, [false, false, false]],
])('a storage with %j is measured, active, and accepts data: %j', (values, expected) => {
  const storage = { state: 'available', unknown: null, fault: null, ...values } as const
  expect([isStorageMeasured(storage), isStorageActive(storage), acceptsData(storage)]).toEqual(expected)
})

test('a storage rests on its base and on the share that it lies in, but not on one with a similar name', () => {
  const all = Object.entries({
    san: { type: 'iscsi' },
    nas: { type: 'nfs', path: '/mnt/pve/nas' },
    nas2: { type: 'nfs', path: '/mnt/pve/nas2' },
    disks: { type: 'lvm', base: 'san:0.0.1.scsi-36' },
    weekly: { type: 'dir', path: '/mnt/pve/nas/weekly' },
  }).map(([id, settings]) => ({ id, settings }))
  expect(dependentStoragesOf('san', all)).toEqual([{ id: 'disks', through: 'base' }])
  expect(dependentStoragesOf('nas', all)).toEqual([{ id: 'weekly', through: 'mount' }])
})
