import type { RunRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import type { T } from '../../messages/index.ts'
import { runHeadlineOf, runSubtitlesOf } from './run-headline.ts'

// The IDs of the strings are what is compared.
const t: T = Object.assign((id: string, _values?: object) => id, {
  byId: String,
  has: () => true,
  locale: 'en',
} as const)
const run = {
  pausedFor: null,
  steps: [],
  title: { key: 'title' },
  problem: { key: 'engine.task-failed' },
  left: { key: 'engine.left-gone', params: { names: 'paper', count: 1 } },
  children: null,
  runs: [],
  user: 'lena@pve',
  planned: null,
  cancelling: false,
}

test('the headline says what a child run waits for, with the number of finished ones below', () => {
  const withValues = (id: string, values?: object) => `${id} ${JSON.stringify(values)}`
  const said: T = Object.assign(withValues, { byId: withValues, has: t.has, locale: t.locale })
  const childRun = { state: 'paused', pausedFor: 'person', waitsOn: 'attic', user: 'lena@pve', told: null } as RunRow
  const many = {
    ...run,
    left: null,
    problem: null,
    state: 'running',
    children: { total: 3, ended: 1, failed: 0 },
  } as const
  const waiting = { ...many, runs: [childRun, { ...childRun, state: 'running', pausedFor: null } as RunRow] }
  expect(runHeadlineOf(waiting, said, 'en')).toBe('run:head-person {"node":"attic"}')
  expect(runSubtitlesOf(waiting, said, 'en')).toEqual(['run:headMany {"done":1,"total":3}'])
  expect(runHeadlineOf({ ...many, runs: [childRun, childRun] }, said, 'en')).toBe('run:nowNeeds {"count":2}')
  expect(runHeadlineOf({ ...many, children: { total: 3, ended: 1, failed: 1 } }, said, 'en')).toContain('"done":0')
  expect(runHeadlineOf(many, said, 'en')).toBe('run:headMany {"done":1,"total":3}')
  const resumed = { ...waiting, state: 'paused', pausedFor: 'sign-in' } as const
  expect(runHeadlineOf(resumed, said, 'en')).toBe('run:headMany {"done":1,"total":3}')
})

test('the reason of a single failed child run is the headline', () => {
  const childRun = { state: 'needs-attention', told: { key: 'engine.no-space' } } as RunRow
  const problem = { key: 'many.all-failed' }
  const partly = { ...run, left: null, problem, state: 'partly' as const, runs: [childRun] }
  expect(runHeadlineOf({ ...partly, children: { total: 1, ended: 0, failed: 1 } }, t, 'en')).toBe(
    'runs:engine.no-space',
  )
  expect(runHeadlineOf({ ...partly, children: { total: 2, ended: 0, failed: 2 } }, t, 'en')).toBe(
    'runs:many.all-failed',
  )
})

test('the headline says that a guest is gone, with the reason below', () => {
  for (const state of ['needs-attention', 'given-up', 'cancelled'] as const) {
    expect(runHeadlineOf({ ...run, state }, t, 'en')).toBe('runs:engine.left-gone')
    expect(runSubtitlesOf({ ...run, state }, t, 'en')).toContain('runs:engine.task-failed')
  }
  // After a retry, the guest is about to come back.
  expect(runHeadlineOf({ ...run, state: 'running' }, t, 'en')).toBe('run:headRunning')
  expect(runHeadlineOf({ ...run, left: null, state: 'needs-attention' }, t, 'en')).toBe('runs:engine.task-failed')
})
