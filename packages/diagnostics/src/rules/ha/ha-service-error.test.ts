import { expect, test } from 'vitest'
import { haServiceRow } from '../../testing/ha.ts'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { haServiceError } from './ha-service-error.ts'

test('accepts all other states', () => {
  for (const state of ['started', 'stopped', 'queued', 'freeze', 'fence', 'ignored'])
    expect(subjectsOf(haServiceError, { ha: testReading([haServiceRow(510, { state })]) })).toEqual([])
})

test('reports the error state', () => {
  expect(
    paramsOf(haServiceError, { ha: testReading([haServiceRow(513, { state: 'error', crm_state: 'error' })]) }),
  ).toMatchObject({
    guest: '513',
    sid: 'vm:513',
    node: 'alder',
  })
})

test('ignores services that are being removed or cleared', () => {
  for (const state of ['deleting', 'clearing error flag'])
    expect(subjectsOf(haServiceError, { ha: testReading([haServiceRow(513, { state, crm_state: 'error' })]) })).toEqual(
      [],
    )
})

test('reports nothing for missing rows and values, and services that are not guests', () => {
  expect(subjectsOf(haServiceError, { ha: testReading([]) })).toEqual([])
  expect(
    subjectsOf(haServiceError, { ha: testReading([{ id: 'service:x', type: 'service', state: 'error' }]) }),
  ).toEqual([])
  expect(subjectsOf(haServiceError, { ha: testReading([haServiceRow(510, { state: undefined })]) })).toEqual([])
})
