import { expect, test } from 'vitest'
import { now, paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { backupFailed } from './backup-failed.ts'

const dump = (age: number, state: 'ok' | 'failed' | 'running', more = {}) =>
  task({
    id: `UPID:${age}`,
    type: 'vzdump',
    subject: '',
    state,
    startedAt: now - age,
    exit: state === 'failed' ? 'job errors' : 'OK',
    ...more,
  })
const of = (...tasks: ReturnType<typeof task>[]) => subjectsOf(backupFailed, { tasks: testReading(tasks) })

test('accepts a backup that succeeded, is running, or succeeded later', () => {
  expect(of(dump(60, 'ok'))).toEqual([])
  expect(of(dump(60, 'running'))).toEqual([])
  expect(of(dump(600, 'failed'), dump(60, 'ok'))).toEqual([])
})

test('reports a failure of the newest backup', () => {
  expect(of(dump(60, 'failed'), dump(600, 'ok'))).toEqual(['node/alder/job/vzdump'])
  expect(paramsOf(backupFailed, { tasks: testReading([dump(60, 'failed')]) })).toMatchObject({ error: 'job errors' })
})

test('checks each node separately, and ignores cancelled and old backups', () => {
  expect(of(dump(60, 'failed'), dump(50, 'ok', { node: 'birch' }))).toHaveLength(1)
  expect(of(dump(60, 'failed', { exit: 'interrupted by signal' }))).toEqual([])
  expect(of(dump(8 * 86_400, 'failed'))).toEqual([])
})

test('handles a task without a final message', () => {
  expect(paramsOf(backupFailed, { tasks: testReading([dump(60, 'failed', { exit: null })]) })).toMatchObject({
    error: '–',
  })
})
