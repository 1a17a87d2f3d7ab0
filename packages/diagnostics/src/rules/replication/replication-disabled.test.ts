import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { replicationJob, replicationInputs } from '../../testing/replication.ts'
import { replicationDisabled } from './replication-disabled.ts'

test('accepts an enabled job', () => {
  expect(
    subjectsOf(replicationDisabled, replicationInputs([replicationJob(), replicationJob({ id: '101-0', disable: 0 })])),
  ).toEqual([])
})

test('reports a disabled job', () => {
  expect(paramsOf(replicationDisabled, replicationInputs([replicationJob({ disable: 1 })]))).toMatchObject({
    guest: '100',
    node: 'alder',
    target: 'birch',
  })
})

test('shows a dash for a missing target, and ignores a job that another node lists', () => {
  expect(paramsOf(replicationDisabled, replicationInputs([{ id: '9-0', disable: 1 }]))).toMatchObject({
    guest: '9',
    target: '–',
  })
  expect(subjectsOf(replicationDisabled, replicationInputs([replicationJob({ disable: 1, source: 'cedar' })]))).toEqual(
    [],
  )
})
