import { expect, test } from 'vitest'
import { haFencingRow, haServiceRow } from '../../testing/ha.ts'
import { findingsOf, guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haDisarmed } from './ha-disarmed.ts'

test('accepts the states armed and standby', () => {
  for (const state of ['armed', 'standby'])
    expect(subjectsOf(haDisarmed, { ha: testReading([haFencingRow(state)]) })).toEqual([])
})

test('reports a disarmed HA, also while it is being disarmed', () => {
  for (const state of ['disarmed', 'disarming'])
    expect(
      paramsOf(haDisarmed, { ha: testReading([haServiceRow(510, { state: 'freeze' }), haFencingRow(state)]) }),
    ).toMatchObject({
      guests: 1,
      state,
    })
})

test('reports nothing for PVE 8, which has no such row, and a row without the value', () => {
  expect(subjectsOf(haDisarmed, { ha: testReading([haServiceRow(510)]) })).toEqual([])
  expect(subjectsOf(haDisarmed, { ha: testReading([{ id: 'fencing', type: 'fencing' }]) })).toEqual([])
})

test.each([
  [{ state: 'freeze' }, { state: 'stopped' }, 'outage'],
  [{ state: 'ignored' }, { state: 'stopped', lostWithNode: true }, 'outage'],
  [{ state: 'ignored' }, { state: 'stopped' }, 'risk'],
  [{ state: 'freeze', request_state: 'stopped' }, { state: 'stopped' }, 'risk'],
  [{ state: 'freeze' }, {}, 'risk'],
] as const)('a resource with %j whose guest has %j makes it a %s', (service, row, impact) => {
  const ha = testReading([haServiceRow(510, service), haFencingRow('disarmed')])
  const [found] = findingsOf(haDisarmed, { ha, guests: testReading([guest(510, row)]) })
  expect([found?.impact, found?.isConfirmed ?? false]).toEqual([impact, impact === 'outage'])
})
