import { expect, test } from 'vitest'
import { haMasterRow, haServiceRow } from '../../testing/ha.ts'
import { findingsOf, node, now, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haMasterMissing } from './ha-master-missing.ts'

const quorumRow = (quorate: number | undefined) => ({ id: 'quorum', type: 'quorum', quorate })

test('accepts a cluster with a master, or without HA guests', () => {
  expect(
    subjectsOf(haMasterMissing, {
      nodes: testReading([]),
      ha: testReading([quorumRow(1), haMasterRow(), haServiceRow(510)]),
    }),
  ).toEqual([])
  expect(subjectsOf(haMasterMissing, { nodes: testReading([]), ha: testReading([quorumRow(1)]) })).toEqual([])
})

test('reports a missing master, and one that no longer responds', () => {
  expect(
    paramsOf(haMasterMissing, { nodes: testReading([]), ha: testReading([quorumRow(1), haServiceRow(510)]) }),
  ).toMatchObject({
    guests: 1,
    master: '–',
  })
  const silent = haMasterRow('alder', 'old timestamp - dead?')
  expect(
    paramsOf(haMasterMissing, { nodes: testReading([]), ha: testReading([quorumRow(1), silent, haServiceRow(510)]) }),
  ).toMatchObject({
    guests: 1,
    master: 'alder',
  })
})

test('ignores a cluster without quorum, or with an unknown quorum', () => {
  expect(
    subjectsOf(haMasterMissing, { nodes: testReading([]), ha: testReading([quorumRow(0), haServiceRow(510)]) }),
  ).toEqual([])
  expect(
    subjectsOf(haMasterMissing, { nodes: testReading([]), ha: testReading([quorumRow(undefined), haServiceRow(510)]) }),
  ).toEqual([])
  expect(subjectsOf(haMasterMissing, { nodes: testReading([]), ha: testReading([haServiceRow(510)]) })).toEqual([])
})

test('gives the other nodes time to replace a master that has failed or was reset', () => {
  const ha = testReading([quorumRow(1), haMasterRow('alder', 'old timestamp - dead?'), haServiceRow(510)])
  const isUnsure = (more: Parameters<typeof node>[1]) =>
    findingsOf(haMasterMissing, { ha, nodes: testReading([node('alder', more)]) })[0]?.unsure
  expect(isUnsure({ startedAt: now - 140 })).toBe(true)
  expect(isUnsure({ state: 'offline', startedAt: null, downSince: now - 200 })).toBe(true)
  expect(isUnsure({ startedAt: now - 400 })).toBeUndefined()
})
