import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { replicationJob, replicationInputs } from '../../testing/replication.ts'
import { replicationFailing } from './replication-failing.ts'

test('reports a job from the threshold on in both profiles', () => {
  expect(subjectsOf(replicationFailing, replicationInputs([replicationJob()]))).toEqual([])
  expect(subjectsOf(replicationFailing, replicationInputs([replicationJob({ fail_count: 1 })]))).toEqual([])
  expect(
    subjectsOf(replicationFailing, replicationInputs([replicationJob({ fail_count: 1 })]), { profile: 'production' }),
  ).toHaveLength(1)
  expect(
    paramsOf(replicationFailing, replicationInputs([replicationJob({ fail_count: 2, error: 'no route' })])),
  ).toMatchObject({
    guest: '100',
    node: 'alder',
    target: 'birch',
    failures: 2,
    error: 'no route',
  })
})

test('ignores jobs whose target is offline, and disabled jobs', () => {
  expect(subjectsOf(replicationFailing, replicationInputs([replicationJob({ fail_count: 9 })], 'offline'))).toEqual([])
  expect(subjectsOf(replicationFailing, replicationInputs([replicationJob({ fail_count: 9, disable: 1 })]))).toEqual([])
})

test('reports a job with only an id and a count of failures, and nothing without a count', () => {
  expect(paramsOf(replicationFailing, replicationInputs([{ id: '115-1', fail_count: 3 }]))).toMatchObject({
    guest: '115',
    target: '–',
    error: '–',
  })
  expect(subjectsOf(replicationFailing, replicationInputs([{ id: 'x' }]))).toEqual([])
  expect(subjectsOf(replicationFailing, replicationInputs([]))).toEqual([])
})
