import { expect, test } from 'vitest'
import { findingsOf, guest, node, now, testReading, storage, subjectsOf } from '../../testing/inputs.ts'
import { nodeStatisticsStalled } from './node-statistics-stalled.ts'
import { nodeStatisticsUnknown } from './node-statistics-unknown.ts'

const facts = (values: Parameters<typeof node>[1]) => ({
  nodes: testReading([node('alder', values)]),
  guests: testReading([guest(100), guest(200, { node: 'birch' })]),
  storages: testReading([storage('alder', 'nas')]),
})

test('accepts usage data that changes', () => {
  expect(subjectsOf(nodeStatisticsStalled, facts({}))).toEqual([])
})

test('reports unchanged data, and everything that is outdated because of it', () => {
  expect(findingsOf(nodeStatisticsStalled, facts({ stalledSince: now - 150 }))).toMatchObject([
    {
      subject: { id: 'alder/statistics' },
      params: { node: 'alder', minutes: 2 },
      explains: [
        { kind: 'guest', id: '100' },
        { kind: 'storage', id: 'alder/nas' },
      ],
    },
  ])
})

test('reports it from the threshold on', () => {
  expect(subjectsOf(nodeStatisticsStalled, facts({ stalledSince: now - 29 }))).toEqual([])
  expect(subjectsOf(nodeStatisticsStalled, facts({ stalledSince: now - 30 }))).toHaveLength(1)
})

test('stays until the next rule has confirmed that PVE dropped the data', () => {
  const dropped = { state: 'unknown', unknown: 'statistics-stalled' } as const
  expect(subjectsOf(nodeStatisticsStalled, facts({ ...dropped, stalledSince: now - 330 }))).toHaveLength(1)
  expect(subjectsOf(nodeStatisticsStalled, facts({ ...dropped, stalledSince: now - 400 }))).toEqual([])
  expect(subjectsOf(nodeStatisticsStalled, facts(dropped))).toEqual([])
})

test('reports nothing for an offline node and a time in the future', () => {
  expect(subjectsOf(nodeStatisticsStalled, facts({ state: 'offline', stalledSince: now - 999 }))).toEqual([])
  expect(subjectsOf(nodeStatisticsStalled, facts({ stalledSince: now + 999 }))).toEqual([])
})

test('reports a stopped service without waiting', () => {
  const stopped = { ...facts({}), pvestatd: testReading([{ node: 'alder', runs: false, waitsFor: [] }]) }
  expect(subjectsOf(nodeStatisticsStalled, stopped)).toEqual(['node/alder/statistics'])
  expect(
    subjectsOf(nodeStatisticsStalled, {
      ...stopped,
      pvestatd: testReading([{ node: 'alder', runs: true, waitsFor: [] }]),
    }),
  ).toEqual([])
})

test('a stopped service does not explain the problems of guests, also once PVE has dropped the metrics', () => {
  const dropped = facts({ state: 'unknown', unknown: 'statistics-stalled', stalledSince: now - 310 })
  for (const rule of [nodeStatisticsStalled, nodeStatisticsUnknown]) {
    const explainsGuests = (runs: boolean) =>
      findingsOf(rule, { ...dropped, pvestatd: testReading([{ node: 'alder', runs, waitsFor: [] }]) }).map(
        ({ explains }) => explains.some(({ kind }) => kind === 'guest'),
      )
    expect([explainsGuests(true), explainsGuests(false)]).toEqual([[true], [false]])
  }
})
