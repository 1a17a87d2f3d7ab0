import { expect, test } from 'vitest'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { job, jobs } from '../../testing/replication.ts'
import { replicationTargetGone } from './replication-target-gone.ts'

test('accepts members, even if they are off', () => {
  expect(subjectsOf(replicationTargetGone, jobs([job()]))).toEqual([])
  expect(subjectsOf(replicationTargetGone, jobs([job()], 'offline'))).toEqual([])
})

test('reports an unknown node, and one that only guests still refer to', () => {
  expect(findingsOf(replicationTargetGone, jobs([job({ target: 'former' })]))).toMatchObject([
    {
      params: { guest: '100', node: 'alder', target: 'former', job: '100-0' },
      explains: [{ kind: 'job', id: '100-0' }],
    },
  ])
  expect(subjectsOf(replicationTargetGone, jobs([job()], 'offline', true))).toHaveLength(1)
})

test('handles a missing target', () => {
  expect(subjectsOf(replicationTargetGone, jobs([{ id: '7-0' }]))).toEqual([])
})
