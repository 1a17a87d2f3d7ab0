import { expect, test } from 'vitest'
import { fencing, service } from '../../testing/ha.ts'
import { paramsOf, read, subjectsOf } from '../../testing/inputs.ts'
import { haDisarmed } from './ha-disarmed.ts'

test('accepts the states armed and standby', () => {
  for (const state of ['armed', 'standby']) expect(subjectsOf(haDisarmed, { ha: read([fencing(state)]) })).toEqual([])
})

test('reports a disarmed HA, also while it is being disarmed', () => {
  for (const state of ['disarmed', 'disarming'])
    expect(paramsOf(haDisarmed, { ha: read([service(510, { state: 'freeze' }), fencing(state)]) })).toMatchObject({
      guests: 1,
      state,
    })
})

test('handles PVE 8, which has no such row, and a row without the value', () => {
  expect(subjectsOf(haDisarmed, { ha: read([service(510)]) })).toEqual([])
  expect(subjectsOf(haDisarmed, { ha: read([{ id: 'fencing', type: 'fencing' }]) })).toEqual([])
})
