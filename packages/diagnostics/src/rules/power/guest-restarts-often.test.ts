import { expect, test } from 'vitest'
import { guest, now, paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { guestRestartsOften } from './guest-restarts-often.ts'

const starts = (count: number, more = {}) =>
  Array.from({ length: count }, (_, index) =>
    task({ id: `UPID:${index}`, subject: '101', startedAt: now - index * 600, ...more }),
  )
const guests = testReading([guest(101)])

test('accepts up to three starts in six hours', () => {
  expect(subjectsOf(guestRestartsOften, { tasks: testReading(starts(3)), guests })).toEqual([])
})

test('reports four starts', () => {
  expect(paramsOf(guestRestartsOften, { tasks: testReading(starts(4)), guests })).toMatchObject({ count: 4, hours: 6 })
})

test('ignores failed and old starts', () => {
  expect(subjectsOf(guestRestartsOften, { tasks: testReading(starts(5, { state: 'failed' })), guests })).toEqual([])
  expect(
    subjectsOf(guestRestartsOften, { tasks: testReading(starts(5, { startedAt: now - 7 * 3600 })), guests }),
  ).toEqual([])
})

test('ignores starts after a stop, a migration, or a boot of the node', () => {
  const between = (type: string, more = {}) =>
    starts(6).flatMap((start) => [
      start,
      task({ id: `${start.id}:${type}`, type, subject: '101', startedAt: start.startedAt - 10, ...more }),
    ])
  for (const type of ['qmshutdown', 'qmstop', 'qmreboot', 'qmigrate', 'hamigrate'])
    expect(subjectsOf(guestRestartsOften, { tasks: testReading(between(type)), guests }), type).toEqual([])
  expect(subjectsOf(guestRestartsOften, { tasks: testReading(between('startall', { subject: '' })), guests })).toEqual(
    [],
  )
})

test('ignores starts by HA on another node after its own has failed', () => {
  const tasks = starts(6).map((start, index) => ({ ...start, node: index % 2 === 0 ? 'alder' : 'birch' }))
  expect(subjectsOf(guestRestartsOften, { tasks: testReading(tasks), guests })).toEqual([])
})

test('reports nothing for tasks without a guest', () => {
  expect(subjectsOf(guestRestartsOften, { tasks: testReading(starts(9, { subject: '' })), guests })).toEqual([])
})
