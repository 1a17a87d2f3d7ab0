import { expect, test } from 'vitest'
import { keyedTestReadings, node, now, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeTimezonesDiffer } from './node-timezones-differ.ts'

const facts = (zones: Record<string, string>) => ({
  nodes: testReading(Object.keys(zones).map((name) => node(name))),
  nodeTime: keyedTestReadings(
    Object.fromEntries(
      Object.entries(zones).map(([name, timezone]) => [name, { time: now, localtime: now, timezone, askedAt: now }]),
    ),
  ),
})

test('accepts the same time zone, also under its two names', () => {
  expect(subjectsOf(nodeTimezonesDiffer, facts({ alder: 'Europe/Berlin', birch: 'Europe/Berlin' }))).toEqual([])
  expect(subjectsOf(nodeTimezonesDiffer, facts({ alder: 'UTC', birch: 'Etc/UTC' }))).toEqual([])
})

test('reports two time zones', () => {
  expect(paramsOf(nodeTimezonesDiffer, facts({ alder: 'Europe/Berlin', birch: 'UTC' }))).toMatchObject({
    zones: 'alder: Europe/Berlin, birch: UTC',
  })
  expect(nodeTimezonesDiffer.offIn).toEqual(['home'])
})

test('reports nothing for an empty value and an empty list', () => {
  expect(subjectsOf(nodeTimezonesDiffer, facts({ alder: 'UTC', birch: '' }))).toEqual([])
  expect(subjectsOf(nodeTimezonesDiffer, facts({}))).toEqual([])
})

test('proposes the zone that most nodes have', () => {
  expect(
    paramsOf(nodeTimezonesDiffer, facts({ alder: 'UTC', birch: 'Asia/Tokyo', cedar: 'Asia/Tokyo' })),
  ).toMatchObject({ outlier: 'alder', usual: 'Asia/Tokyo' })
})
