import { emptyClusterState, type ClusterState } from '@steward/cluster-state'
import type { GuestRow } from '@steward/contracts'
import { guestRow, storageRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import type { TrackedObject } from '../../data/store/tables/history.ts'
import { areObjectStatesSettled, goneAfterSec, trackObjectStates } from './track-objects.ts'

const t0 = 1_800_000_000
const guest = (more: Partial<GuestRow> = {}) => guestRow(101, { startedAt: t0 - 1000, ...more })
const clusterState = (...guests: GuestRow[]): ClusterState => ({
  ...emptyClusterState,
  guests: new Map(guests.map((row) => [row.id, row])),
})
const walk = (...steps: readonly (readonly [number, ClusterState])[]) => {
  let known: ReadonlyMap<string, TrackedObject> = new Map()
  return steps.map(([after, seen]) => {
    const { next, notes } = trackObjectStates(known, seen, t0 + after)
    known = next
    return notes.map(({ key, ...note }) => {
      expect(key).toBe('guest/101')
      return { ...note, at: note.at - t0 }
    })
  })
}

test('a change is recorded once, and an unchanged state is not recorded', () => {
  const stopped = guest({ state: 'stopped', startedAt: null })
  expect(
    walk([0, clusterState(guest())], [10, clusterState(guest({ cpu: 0.5 }))], [20, clusterState(stopped)]),
  ).toEqual([
    [
      { what: 'new', at: 0 },
      { what: 'state', at: 0, state: 'running', node: 'alder' },
    ],
    [],
    [{ what: 'state', at: 20, state: 'stopped', node: 'alder' }],
  ])
})

test('a restart between two readings shows in the start time, unlike a rounding error', () => {
  const results = walk(
    [0, clusterState(guest())],
    [10, clusterState(guest({ startedAt: t0 - 995 }))],
    [400, clusterState(guest({ startedAt: t0 + 300 }))],
  )
  expect(results.slice(1)).toEqual([[], [{ what: 'state', at: 300, state: 'restarted', node: 'alder' }]])
})

test('after its node has failed, a guest counts as stopped for that time', () => {
  const away = guest({ unknown: 'node-offline' })
  const results = walk(
    [0, clusterState(guest())],
    [100, clusterState(away)],
    [900, clusterState(guest({ startedAt: t0 + 800 }))],
  )
  expect(results.slice(1)).toEqual([
    [{ what: 'state', at: 100, state: 'node-offline', node: 'alder' }],
    [
      { what: 'state', at: 100, state: 'stopped', node: 'alder' },
      { what: 'state', at: 800, state: 'running', node: 'alder' },
    ],
  ])
})

test("if a node was only cut off, its guests' state is unknown, because they kept running", () => {
  const away = guest({ unknown: 'node-offline' })
  const results = walk([0, clusterState(guest())], [100, clusterState(away)], [900, clusterState(guest())])
  expect(results[2]).toEqual([{ what: 'state', at: 900, state: 'running', node: 'alder' }])
})

test('an object is removed if it stays away, not if PVE leaves it out for a moment', () => {
  const results = walk(
    [0, clusterState(guest())],
    [10, clusterState()],
    [20, clusterState(guest())],
    [30, clusterState()],
    [30 + goneAfterSec, clusterState()],
  )
  expect(results.slice(1)).toEqual([[], [], [], [{ what: 'gone', at: 30 }]])
})

test('a guest that a task has removed is gone at once', () => {
  const destroyed = {
    id: 'UPID:x',
    node: 'alder',
    type: 'qmdestroy',
    subject: '101',
    user: 'root@pam',
    token: null,
    startedAt: t0 + 8,
    endedAt: t0 + 9,
    state: 'ok',
    exit: 'OK',
    unconfirmed: false,
  } as const
  const without = { ...clusterState(), tasks: new Map([[destroyed.id, destroyed]]) }
  expect(walk([0, clusterState(guest())], [10, without])[1]).toEqual([{ what: 'gone', at: 10 }])
})

test('a QEMU that PVE starts to back up a stopped VM does not count as running', () => {
  const stopped = guest({ state: 'stopped', startedAt: null })
  const running = guest({ startedAt: t0 + 10 })
  const results = walk(
    [0, clusterState(stopped)],
    [12, clusterState(guest({ startedAt: t0 + 10, lock: 'backup' }))],
    [20, clusterState(running)],
    [30, clusterState(stopped)],
    [40, clusterState(guest({ startedAt: t0 + 38 }))],
    [90, clusterState(guest({ startedAt: t0 + 38 }))],
  )
  expect(results.slice(1)).toEqual([[], [], [], [], [{ what: 'state', at: 38, state: 'running', node: 'alder' }]])
})

test('a live migration is not a restart', () => {
  const there = guest({ node: 'birch', startedAt: t0 + 300 })
  expect(walk([0, clusterState(guest())], [310, clusterState(there)])[1]).toEqual([
    { what: 'state', at: 310, state: 'running', node: 'birch' },
  ])
})

test('records a new node and a new name', () => {
  const results = walk([0, clusterState(guest())], [10, clusterState(guest({ node: 'birch', name: 'www' }))])
  expect(results[1]).toEqual([
    { what: 'named', at: 10 },
    { what: 'state', at: 10, state: 'running', node: 'birch' },
  ])
})

test('a start that looks later because metrics stopped is not a restart', () => {
  const young = trackObjectStates(new Map(), clusterState(guest({ startedAt: t0 - 400 })), t0 - 390).next
  const shifted = clusterState(guest({ startedAt: t0 - 300 }))
  expect(trackObjectStates(young, shifted, t0, t0 - 10).notes).toEqual([])
  const anew = clusterState(guest({ startedAt: t0 - 5 }))
  expect(trackObjectStates(young, anew, t0, t0 - 10).notes).toMatchObject([
    { what: 'state', state: 'restarted', at: t0 - 5 },
  ])
})

test('time alone changes nothing, except for a missing object and after a backup', () => {
  const off = guest({ state: 'stopped', startedAt: null })
  const { next } = trackObjectStates(new Map(), clusterState(off), t0)
  expect(areObjectStatesSettled(next, t0)).toBe(true)
  const missing = trackObjectStates(next, clusterState(), t0 + 10).next
  expect(areObjectStatesSettled(missing, t0 + 10)).toBe(false)
  const backedUp = trackObjectStates(next, clusterState(guest({ lock: 'backup' })), t0 + 10).next
  expect(areObjectStatesSettled(backedUp, t0 + 10)).toBe(false)
  expect(areObjectStatesSettled(backedUp, t0 + 60)).toBe(true)
})

test.each([
  [['alder', 'beech'], 'unknown'],
  [['alder'], 'available'],
  [['beech'], 'available'],
])('a shared storage that hangs on %j is recorded as %s', (hanging, state) => {
  const fault = { reason: 'hangs', since: t0, error: null } as const
  const rows = ['alder', 'beech'].map((node) =>
    storageRow(node, 'nas', { shared: true, ...(hanging.includes(node) && { fault }) }),
  )
  const storages = new Map(rows.map((row) => [row.id, row]))
  expect([...trackObjectStates(new Map(), { ...emptyClusterState, storages }, t0).next.values()]).toMatchObject([
    { state },
  ])
})

test('a guest that becomes a template is not removed', () => {
  const stopped = guest({ state: 'stopped', startedAt: null })
  const converted = clusterState({ ...stopped, template: true })
  expect(walk([0, clusterState(stopped)], [10, converted], [20 + goneAfterSec, converted]).slice(1)).toEqual([[], []])
})
