import { expect, test } from 'vitest'
import { master, service } from '../../testing/ha.ts'
import { paramsOf, read, subjectsOf } from '../../testing/inputs.ts'
import { haMasterMissing } from './ha-master-missing.ts'

const quorumRow = (quorate: number | undefined) => ({ id: 'quorum', type: 'quorum', quorate })

test('accepts a cluster with a master, or without HA guests', () => {
  expect(subjectsOf(haMasterMissing, { ha: read([quorumRow(1), master(), service(510)]) })).toEqual([])
  expect(subjectsOf(haMasterMissing, { ha: read([quorumRow(1)]) })).toEqual([])
})

test('reports a missing master, and one that no longer responds', () => {
  expect(paramsOf(haMasterMissing, { ha: read([quorumRow(1), service(510)]) })).toMatchObject({
    guests: 1,
    master: '–',
  })
  const silent = master('alder', 'old timestamp - dead?')
  expect(paramsOf(haMasterMissing, { ha: read([quorumRow(1), silent, service(510)]) })).toMatchObject({
    guests: 1,
    master: 'alder',
  })
})

test('ignores a cluster without quorum, or with an unknown quorum', () => {
  expect(subjectsOf(haMasterMissing, { ha: read([quorumRow(0), service(510)]) })).toEqual([])
  expect(subjectsOf(haMasterMissing, { ha: read([quorumRow(undefined), service(510)]) })).toEqual([])
  expect(subjectsOf(haMasterMissing, { ha: read([service(510)]) })).toEqual([])
})
