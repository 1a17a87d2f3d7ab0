import type { HistoryKind } from '@steward/contracts'
import { expect, test } from 'vitest'
import { itemizeStateChanges, summarizeStateChanges } from './events.ts'

/** The changes that are listed for an object with these states, all on one node. */
function changesIn(kind: HistoryKind, first: string, ...states: string[]) {
  const changes = states.map((state, at) => ({
    subject: 1,
    at: 100 + at * 60,
    state,
    node: null,
    before: states[at - 1] ?? first,
    beforeNode: null,
  }))
  const subject = { kind, subject: 'x', name: 'x', since: 0, goneAt: null }
  return summarizeStateChanges(subject, changes, { since: 50, arrived: 60 }).map(({ what, from, to, times }) => [
    what,
    from,
    to,
    times,
  ])
}

test('counts each start of a guest as one restart, whatever was unknown in between', () => {
  expect(changesIn('guest', 'running', 'stopped', 'running', 'restarted')).toEqual([
    ['restarted', null, 'restarted', 2],
  ])
  expect(changesIn('guest', 'running', 'unknown', 'running', 'node-offline', 'running')).toEqual([])
  expect(changesIn('guest', 'running', 'paused', 'running')).toEqual([['away', 'paused', 'running', 1]])
})

test('a node that was unreachable was not restarted', () => {
  expect(changesIn('node', 'online', 'offline', 'online', 'cut-off', 'online')).toEqual([
    ['away', 'offline', 'online', 1],
    ['away', 'cut-off', 'online', 1],
  ])
  // The cluster had lost the node, then the node reported itself.
  expect(changesIn('node', 'online', 'offline', 'silent', 'cut-off', 'online')).toEqual([
    ['away', 'silent', 'online', 1],
  ])
  expect(changesIn('node', 'online', 'offline', 'restarted')).toEqual([['restarted', null, 'restarted', 1]])
})

test('a storage and a stopped guest show the state that they had in between', () => {
  expect(changesIn('storage', 'available', 'unavailable', 'available')).toEqual([
    ['away', 'unavailable', 'available', 1],
  ])
  expect(changesIn('guest', 'stopped', 'running', 'stopped')).toEqual([['away', 'running', 'stopped', 1]])
})

test('a node that the cluster lost for a second had no outage', () => {
  const at = (seconds: number, state: string, before: string) => ({
    subject: 1,
    node: null,
    beforeNode: null,
    at: seconds,
    state,
    before,
  })
  const states = [
    at(100, 'offline', 'online'),
    at(101, 'online', 'offline'),
    at(200, 'offline', 'online'),
    at(260, 'online', 'offline'),
  ]
  const subject = { kind: 'node' as const, subject: 'x', name: 'x', since: 0, goneAt: null }
  expect(summarizeStateChanges(subject, states, { since: 50, arrived: 60 })).toMatchObject([{ what: 'away', times: 1 }])
})

test('a gap in the readings is not a change, and does not repeat an earlier restart', () => {
  const states = ['stopped', 'running', 'unknown', 'node-offline', 'running'].map((state, index, all) => ({
    subject: 1,
    node: 'alder',
    beforeNode: 'alder',
    at: 100 * (index + 1),
    state,
    before: all[index - 1] ?? 'running',
  }))
  const subject = { kind: 'guest' as const, subject: 'x', name: 'x', since: 0, goneAt: null }
  const changeFrom = (from: number) => summarizeStateChanges(subject, states.slice(from), { since: 50, arrived: 60 })
  expect(changeFrom(0)).toMatchObject([{ what: 'restarted', at: 200, times: 1 }])
  expect(changeFrom(1)).toMatchObject([{ what: 'state', at: 200, from: 'stopped', to: 'running' }])
  expect(changeFrom(2)).toEqual([])
})

test('itemized, each restart and each move has its own time, also for a guest that came and went', () => {
  const steps = [
    [100, 'stopped', 'ash'],
    [110, 'running', 'ash'],
    [1000, 'stopped', 'ash'],
    [1030, 'running', 'ash'],
    [2000, 'restarted', 'ash'],
    [3000, 'running', 'elm'],
    [3040, 'running', 'ash'],
    [4000, 'unknown', 'ash'],
    [8000, 'running', 'ash'],
  ] as const
  const states = steps.map(([at, state, node], index) => {
    const [, before = null, beforeNode = null] = steps[index - 1] ?? []
    return { subject: 1, at, state, node, before, beforeNode }
  })
  const guest = { kind: 'guest', subject: '101', name: 'web', since: 100, goneAt: 9000 } as const
  expect(itemizeStateChanges(guest, states, { since: 50, arrived: 60 }).map(({ what, at }) => `${what} ${at}`)).toEqual(
    ['new 100', 'restarted 1030', 'restarted 2000', 'moved 3000', 'moved 3040', 'gone 9000'],
  )
})
