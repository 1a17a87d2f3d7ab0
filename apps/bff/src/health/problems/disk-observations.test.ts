import { diskLayoutOf } from '@steward/verdicts/disks'
import { linkOf, usualNode } from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { createReadingStore, recordReading } from '../../pve/readers/reading-store.ts'
import { observeDisks } from './disk-observations.ts'
import { emptyObservations, parseObservations, serializeObservations } from './observations.ts'

test('remembers bad sectors, pool members and the last scrub across restarts', () => {
  const readings = createReadingStore()
  const scrubbed = 'scrub repaired 0B in 00:00:01 with 0 errors on Thu Jan  1 00:00:07 1970'
  let observed = emptyObservations
  for (const [readAt, badSectors, scan] of [
    [10, 0, scrubbed],
    [20, 0, 'resilver in progress'],
    [30, 8, 'scrub canceled'],
  ] as const) {
    const read = { readAt, call: '' }
    recordReading(readings.nodeDisks, 'alder', {
      ...read,
      value: [{ devpath: `/dev/sd${readAt}`, serial: 'B', badSectors }],
    })
    recordReading(readings.nodeZfs, 'alder', { ...read, value: [{ name: 'tank', health: 'ONLINE', scan }] })
    recordReading(readings.nodeLayout, 'alder', {
      ...read,
      value: diskLayoutOf({ ...usualNode, ...(readAt > 10 && { disks: [] }) }),
    })
    observed = observeDisks(parseObservations(serializeObservations(observed, null, null)), readings, readAt)
  }
  expect(observed.disks?.get('alder/B')).toMatchObject({
    firstSeenAt: 10,
    poolPath: linkOf('B', 1),
    badSectors: [
      { count: 0, until: 20 },
      { count: 8, until: 30 },
    ],
  })
  expect(observed.unscrubbedSince?.get('alder/tank')).toBe(7)
  expect(observeDisks(observed, readings, 40)).toBe(observed)
})

test('opens observations from before disks were tracked', () => {
  expect(parseObservations('{"lockSince":[],"stateSince":[],"storageUsed":[]}').disks?.size).toBe(0)
})

test.each([
  ['with errors', [24], { pool: 'tank', at: 30 }],
  ['after its counters were reset', [24, 0], undefined],
])('remembers whether a disk left its pool %s', (_, counts, replaced) => {
  const readings = createReadingStore()
  recordReading(readings.nodeLayout, 'alder', { readAt: 1, call: '', value: diskLayoutOf(usualNode) })
  const device = (serial: string, errors = 0) => ({ name: linkOf(serial, 1), state: 'ONLINE', errors })
  let observed = emptyObservations
  for (const [readAt, second] of [
    ...counts.map((errors, at) => [at + 1, device('C', errors)] as const),
    [30, device('D')] as const,
  ]) {
    const value = [{ name: 'tank', health: 'ONLINE', devices: [device('B'), second] }]
    recordReading(readings.nodeZfs, 'alder', { readAt, call: '', value })
    observed = observeDisks(parseObservations(serializeObservations(observed, null, null)), readings, readAt)
  }
  const [kept, left] = ['B', 'C'].map((serial) => observed.disks?.get(`alder/${serial}`))
  expect([kept?.pool, kept?.replaced, left?.pool, left?.replaced]).toEqual(['tank', undefined, undefined, replaced])
})
