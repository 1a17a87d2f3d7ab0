import { expect, test } from 'vitest'
import { now, paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { taskRunningLong } from './task-running-long.ts'

const running = (hours: number, more = {}) =>
  task({ startedAt: now - hours * 3600, endedAt: null, exit: null, state: 'running', ...more })

test('reports a task from the threshold on', () => {
  expect(subjectsOf(taskRunningLong, { tasks: testReading([running(5.9), task()]) })).toEqual([])
  expect(paramsOf(taskRunningLong, { tasks: testReading([running(6)]) })).toMatchObject({
    type: 'qmstart',
    about: '100',
    node: 'alder',
    hours: 6,
  })
})

test('ignores open consoles, and unconfirmed tasks, which may have ended', () => {
  expect(subjectsOf(taskRunningLong, { tasks: testReading([running(99, { type: 'vncproxy' })]) })).toEqual([])
  expect(subjectsOf(taskRunningLong, { tasks: testReading([running(99, { unconfirmed: true })]) })).toEqual([])
})

test('names the node for a task without a subject, and ignores a start in the future', () => {
  expect(paramsOf(taskRunningLong, { tasks: testReading([running(9, { subject: '' })]) })).toMatchObject({
    about: 'alder',
  })
  expect(subjectsOf(taskRunningLong, { tasks: testReading([running(-9)]) })).toEqual([])
})
