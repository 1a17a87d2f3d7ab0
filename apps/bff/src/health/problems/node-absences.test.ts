import { nodeRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { noAbsences, trackNodeAbsences } from './node-absences.ts'

const seen = (values: object) => new Map([['ash', nodeRow('ash', values)]])
const away = trackNodeAbsences(noAbsences, seen({ state: 'offline', downSince: 1000 }), 1005)

test('an absence that ends with a boot is kept for a day', () => {
  const back = trackNodeAbsences(away, seen({ startedAt: 1100 }), 1200)
  expect(back).toEqual([{ node: 'ash', from: 1000, to: 1100 }])
  expect(trackNodeAbsences(back, seen({ startedAt: 1100 }), 80_000)).toBe(back)
  expect(trackNodeAbsences(back, seen({ startedAt: 1100 }), 90_000)).toEqual([])
})

test('a node that returns without a boot had only lost its links', () => {
  expect(trackNodeAbsences(away, seen({ startedAt: 5 }), 1200)).toEqual([])
})

test('a shutdown counts although the node is never seen offline', () => {
  const stopping = seen({ startedAt: 5, shutdownAt: 990 })
  const leaving = trackNodeAbsences(trackNodeAbsences(noAbsences, stopping, 1000), stopping, 1010)
  expect(trackNodeAbsences(leaving, seen({ startedAt: 5000 }), 5100)).toEqual([{ node: 'ash', from: 1000, to: 5000 }])
  expect(trackNodeAbsences(leaving, seen({ startedAt: 5 }), 1300)).toEqual([])
  expect(trackNodeAbsences(leaving, seen({ state: 'offline', downSince: 1200 }), 1205)).toMatchObject([{ from: 1200 }])
})
