import { expect, test } from 'vitest'
import { jobVerdict, type JobTarget } from './job.ts'

const ok = (at: number) => ({ at, isOk: true })
const bad = (at: number) => ({ at, isOk: false })
const target = { id: '101', results: [ok(110)], includedSince: 0, known: { from: 0, until: 390 } }
const job = { isEnabled: true, dueTimes: [100, 200, 300], graceSec: 50 }

test.each<[string, string, Partial<JobTarget>, number | null]>([
  ['a success after the last due time', 'delivered', { results: [bad(210), ok(310)] }, 310],
  ['a series of failures', 'failed', { results: [bad(10), ok(110), bad(310), bad(210)] }, 210],
  ['a failure in the second of a success', 'failed', { results: [ok(310), bad(310)] }, 310],
  ['no result since a due time', 'missing', {}, 200],
  ['no result at all', 'missing', { results: [] }, 100],
  ['a run that may still begin or end', 'waiting', { known: { from: 0, until: 249 } }, 200],
  ['no run by the end of the grace period', 'missing', { known: { from: 0, until: 250 } }, 200],
  ['no due time since it was included', 'waiting', { results: [], includedSince: 301 }, null],
  ['unread results', 'unknown', { known: null }, null],
  ['a gap in the results', 'unknown', { known: { from: 320, until: 390 } }, 200],
])('a target with %s is %s', (_, state, change, since) => {
  expect(jobVerdict({ ...job, targets: [{ ...target, ...change }] })).toMatchObject({ state, since })
})

test('a job has the state of its worst target, unless it is paused', () => {
  const targets = [{ ...target, id: '100', results: [ok(310)] }, target]
  expect(jobVerdict({ ...job, targets }).state).toBe('missing')
  expect(jobVerdict({ ...job, targets }).targets.get('100')?.state).toBe('delivered')
  expect(jobVerdict({ ...job, targets, isEnabled: false }).state).toBe('paused')
})

test('a job without targets has not delivered anything', () => {
  expect(jobVerdict({ ...job, targets: [] }).state).toBe('waiting')
})
