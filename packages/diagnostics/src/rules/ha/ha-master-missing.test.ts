import { expect, test } from 'vitest'
import { haMasterRow, haServiceRow } from '../../testing/ha.ts'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haMasterMissing } from './ha-master-missing.ts'

const quorumRow = (quorate: number | undefined) => ({ id: 'quorum', type: 'quorum', quorate })

test('accepts a cluster with a master, or without HA guests', () => {
  expect(subjectsOf(haMasterMissing, { ha: testReading([quorumRow(1), haMasterRow(), haServiceRow(510)]) })).toEqual([])
  expect(subjectsOf(haMasterMissing, { ha: testReading([quorumRow(1)]) })).toEqual([])
})

test('reports a missing master, and one that no longer responds', () => {
  expect(paramsOf(haMasterMissing, { ha: testReading([quorumRow(1), haServiceRow(510)]) })).toMatchObject({
    guests: 1,
    master: '–',
  })
  const silent = haMasterRow('alder', 'old timestamp - dead?')
  expect(paramsOf(haMasterMissing, { ha: testReading([quorumRow(1), silent, haServiceRow(510)]) })).toMatchObject({
    guests: 1,
    master: 'alder',
  })
})

test('ignores a cluster without quorum, or with an unknown quorum', () => {
  expect(subjectsOf(haMasterMissing, { ha: testReading([quorumRow(0), haServiceRow(510)]) })).toEqual([])
  expect(subjectsOf(haMasterMissing, { ha: testReading([quorumRow(undefined), haServiceRow(510)]) })).toEqual([])
  expect(subjectsOf(haMasterMissing, { ha: testReading([haServiceRow(510)]) })).toEqual([])
})
