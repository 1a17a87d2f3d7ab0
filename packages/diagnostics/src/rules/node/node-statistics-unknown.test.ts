import { expect, test } from 'vitest'
import { findingsOf, guest, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeStatisticsUnknown } from './node-statistics-unknown.ts'

const facts = (values: Parameters<typeof node>[1]) => ({
  nodes: testReading([node('alder', values)]),
  guests: testReading([guest(100, { state: 'unknown', unknown: 'statistics-stalled', name: null })]),
  storages: testReading([]),
})

test('ignores nodes with data, and offline nodes', () => {
  expect(subjectsOf(nodeStatisticsUnknown, facts({}))).toEqual([])
  expect(subjectsOf(nodeStatisticsUnknown, facts({ state: 'offline', unknown: 'node-offline' }))).toEqual([])
})

test('reports an online node without data', () => {
  const [finding] = findingsOf(nodeStatisticsUnknown, facts({ state: 'unknown', unknown: 'statistics-stalled' }))
  expect(finding).toMatchObject({ subject: { id: 'alder/statistics' }, params: { node: 'alder' } })
  expect(finding?.explains).toContainEqual({ kind: 'guest', id: '100' })
})

test('ignores data that was not read yet', () => {
  expect(subjectsOf(nodeStatisticsUnknown, facts({ state: 'unknown', unknown: 'not-read-yet' }))).toEqual([])
  expect(subjectsOf(nodeStatisticsUnknown, facts({ state: 'unknown', unknown: null }))).toEqual([])
})

test('names a pvestatd that has stopped, and offers to start it', () => {
  const pvestatd = testReading([{ node: 'alder', runs: false, waitsFor: [] }])
  expect(
    findingsOf(nodeStatisticsUnknown, { ...facts({ state: 'unknown', unknown: 'statistics-stalled' }), pvestatd }),
  ).toMatchObject([{ params: { service: 'pvestatd', context: 'stopped' } }])
})
