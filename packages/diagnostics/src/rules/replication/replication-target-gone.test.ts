import { expect, test } from 'vitest'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { replicationJob, replicationInputs } from '../../testing/replication.ts'
import { replicationTargetGone } from './replication-target-gone.ts'

test('accepts members, even if they are off', () => {
  expect(subjectsOf(replicationTargetGone, replicationInputs([replicationJob()]))).toEqual([])
  expect(subjectsOf(replicationTargetGone, replicationInputs([replicationJob()], 'offline'))).toEqual([])
})

test('reports an unknown node, and one that only guests still refer to', () => {
  expect(findingsOf(replicationTargetGone, replicationInputs([replicationJob({ target: 'former' })]))).toMatchObject([
    {
      params: { guest: '100', node: 'alder', target: 'former', job: '100-0' },
      explains: [{ kind: 'job', id: '100-0' }],
    },
  ])
  expect(subjectsOf(replicationTargetGone, replicationInputs([replicationJob()], 'offline', true))).toHaveLength(1)
})

test('reports nothing for a missing target', () => {
  expect(subjectsOf(replicationTargetGone, replicationInputs([{ id: '7-0' }]))).toEqual([])
})
