import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { clusterJoinRunning } from './cluster-join-running.ts'

const running = { state: 'running', endedAt: null, exit: null } as const

test('accepts a cluster without such a task, or with an ended one', () => {
  expect(
    subjectsOf(clusterJoinRunning, { tasks: testReading([task(running), task({ type: 'clusterjoin' })]) }),
  ).toEqual([])
})

test('reports a join and the creation of a cluster', () => {
  for (const type of ['clusterjoin', 'clustercreate'])
    expect(paramsOf(clusterJoinRunning, { tasks: testReading([task({ ...running, type })]) })).toMatchObject({
      node: 'alder',
      type,
    })
})

test('ignores a task whose node is offline, because it may have ended, and an empty list', () => {
  const unconfirmed = task({ ...running, type: 'clusterjoin', unconfirmed: true })
  expect(subjectsOf(clusterJoinRunning, { tasks: testReading([unconfirmed]) })).toEqual([])
  expect(subjectsOf(clusterJoinRunning, { tasks: testReading([]) })).toEqual([])
})
