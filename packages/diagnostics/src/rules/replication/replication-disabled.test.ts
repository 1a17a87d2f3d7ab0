import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { job, jobs } from '../../testing/replication.ts'
import { replicationDisabled } from './replication-disabled.ts'

test('accepts an enabled job', () => {
  expect(subjectsOf(replicationDisabled, jobs([job(), job({ id: '101-0', disable: 0 })]))).toEqual([])
})

test('reports a disabled job', () => {
  expect(paramsOf(replicationDisabled, jobs([job({ disable: 1 })]))).toMatchObject({
    guest: '100',
    node: 'alder',
    target: 'birch',
  })
})

test('handles a missing target, and a job that another node lists', () => {
  expect(paramsOf(replicationDisabled, jobs([{ id: '9-0', disable: 1 }]))).toMatchObject({ guest: '9', target: '–' })
  expect(subjectsOf(replicationDisabled, jobs([job({ disable: 1, source: 'cedar' })]))).toEqual([])
})
