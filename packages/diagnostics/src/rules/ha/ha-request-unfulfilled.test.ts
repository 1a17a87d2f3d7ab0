import { expect, test } from 'vitest'
import { haServiceRow } from '../../testing/ha.ts'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haRequestUnfulfilled } from './ha-request-unfulfilled.ts'

const facts = (row: Parameters<typeof haServiceRow>[1], values: Parameters<typeof guest>[1]) => ({
  ha: testReading([haServiceRow(510, row)]),
  guests: testReading([guest(510, values)]),
})

test('accepts guests in their requested state', () => {
  expect(subjectsOf(haRequestUnfulfilled, facts({}, {}))).toEqual([])
  const off = facts({ request_state: 'stopped', state: 'stopped' }, { state: 'stopped' })
  expect(subjectsOf(haRequestUnfulfilled, off)).toEqual([])
})

test('reports a different state, in both directions', () => {
  expect(paramsOf(haRequestUnfulfilled, facts({ state: 'starting' }, { state: 'stopped' }))).toMatchObject({
    guest: '510',
    wanted: 'started',
    state: 'stopped',
    node: 'alder',
  })
  expect(subjectsOf(haRequestUnfulfilled, facts({ request_state: 'stopped', state: 'request_stop' }, {}))).toHaveLength(
    1,
  )
})

test('ignores paused guests, which HA counts as running, and states that have their own rules', () => {
  expect(subjectsOf(haRequestUnfulfilled, facts({}, { state: 'paused' }))).toEqual([])
  for (const state of ['freeze', 'error', 'ignored', 'deleting', 'fence'])
    expect(subjectsOf(haRequestUnfulfilled, facts({ state }, { state: 'stopped' }))).toEqual([])
})

test('reports nothing for outdated states and unlisted guests', () => {
  const stale = facts({}, { state: 'stopped', unknown: 'statistics-stalled' })
  expect(subjectsOf(haRequestUnfulfilled, stale)).toEqual([])
  expect(subjectsOf(haRequestUnfulfilled, { ha: testReading([haServiceRow(510)]), guests: testReading([]) })).toEqual(
    [],
  )
  expect(subjectsOf(haRequestUnfulfilled, facts({ request_state: undefined }, { state: 'stopped' }))).toEqual([])
})
