import type { ClusterStatus, CollectionReply, LiveMessage, NodeRow } from '@steward/contracts'
import { QueryClient, QueryObserver } from '@tanstack/react-query'
import { expect, test } from 'vitest'
import { applyLiveMessage } from './apply-live.ts'
import { lastReadOf } from './last-read.ts'
import { keepNewestStatus } from './newest-status.ts'

const key = ['listNodes', { params: { cluster: 'home' } }]
const node = (id: string, cpu: number) => ({ id, name: id, cpu }) as NodeRow
const versions = { guests: 1, nodes: 1, storages: 1, tasks: 1, findings: 1 }

function holding(version: number) {
  const client = new QueryClient()
  client.setQueryData<CollectionReply<NodeRow>>(key, {
    version,
    readAt: 100,
    rows: [node('alder', 0.1), node('birch', 0.2)],
  })
  const held = () => client.getQueryData<CollectionReply<NodeRow>>(key)
  const isStale = () => client.getQueryState(key)?.isInvalidated
  return { client, held, isStale }
}
const patch = (from: number, version: number): LiveMessage => ({
  type: 'patch',
  collection: 'nodes',
  patch: {
    from,
    version,
    readAt: 105,
    added: [node('cedar', 0)],
    changed: [{ id: 'alder', cpu: 0.5 }],
    removed: ['birch'],
  },
})

test('a patch that fits changes, adds and removes rows', () => {
  const { client, held, isStale } = holding(1)
  applyLiveMessage(client, 'home', patch(1, 2))
  expect(held()).toEqual({ version: 2, readAt: 105, rows: [node('alder', 0.5), node('cedar', 0)] })
  expect(isStale()).toBe(false)
})

test('an untouched row stays the same object', () => {
  const { client, held } = holding(1)
  const before = held()?.rows[1]
  applyLiveMessage(client, 'home', {
    type: 'patch',
    collection: 'nodes',
    patch: { from: 1, version: 2, readAt: 105, added: [], changed: [{ id: 'alder', cpu: 0.9 }], removed: [] },
  })
  expect(held()?.rows[1]).toBe(before)
})

test('a gap makes the list be read again', () => {
  const { client, held, isStale } = holding(1)
  applyLiveMessage(client, 'home', patch(3, 4))
  expect(held()?.version).toBe(1)
  expect(isStale()).toBe(true)
})

test('a patch for an older version of a list is ignored', () => {
  const { client, held } = holding(5)
  applyLiveMessage(client, 'home', patch(1, 2))
  expect(held()?.version).toBe(5)
})

test('a hello with other versions makes lists be read again', () => {
  const { client, isStale } = holding(1)
  applyLiveMessage(client, 'home', { type: 'hello', now: 100, versions, build: 'a', readAt: null })
  expect(isStale()).toBe(false)
  applyLiveMessage(client, 'home', {
    type: 'hello',
    now: 100,
    versions: { ...versions, nodes: 2 },
    build: 'a',
    readAt: null,
  })
  expect(isStale()).toBe(true)
})

test('a hello says how old the lists are, so that a new page need not wait for the next reading', () => {
  applyLiveMessage(new QueryClient(), 'aged', { type: 'hello', now: 100, versions, build: 'a', readAt: 92 })
  expect(lastReadOf('aged')).toBe(92)
})

test('a list that was under way when its patch came is read again', () => {
  const client = new QueryClient()
  applyLiveMessage(client, 'late', { type: 'hello', now: 100, versions, build: 'a', readAt: null })
  applyLiveMessage(client, 'late', patch(1, 2))
  const late = ['listNodes', { params: { cluster: 'late' } }]
  client.setQueryData<CollectionReply<NodeRow>>(late, { version: 1, readAt: 100, rows: [] })
  applyLiveMessage(client, 'late', { type: 'read', readAt: 110 })
  expect(client.getQueryState(late)?.isInvalidated).toBe(true)
})

test('after a pause the quorum and the connection are read again', () => {
  const client = new QueryClient()
  const statusKey = ['readCluster', { params: { cluster: 'home' } }]
  client.setQueryData(statusKey, { id: 'home' })
  applyLiveMessage(client, 'home', { type: 'hello', now: 100, versions, build: 'a', readAt: null })
  expect(client.getQueryState(statusKey)?.isInvalidated).toBe(true)
})

test('a slow response does not replace newer data from the stream', async () => {
  const client = new QueryClient()
  keepNewestStatus(client)
  const queryKey = ['readCluster', { params: { cluster: 'home' } }]
  const statusKey = (at: number, version: string) => ({ id: 'home', at, version }) as ClusterStatus
  const read = (answer: ClusterStatus) => client.fetchQuery({ queryKey, queryFn: async () => answer })
  const slow = Promise.withResolvers<ClusterStatus>()
  const reading = client.fetchQuery({ queryKey, queryFn: () => slow.promise })
  applyLiveMessage(client, 'home', { type: 'cluster', cluster: statusKey(2000, 'told') })
  slow.resolve(statusKey(1000, 'read before'))
  await reading
  expect(client.getQueryData(queryKey)).toEqual(statusKey(2000, 'told'))
  await read(statusKey(3000, 'read after'))
  expect(client.getQueryData(queryKey)).toEqual(statusKey(3000, 'read after'))
  // The server's clock was set back by an hour, and its new status must be accepted.
  await read(statusKey(3000 - 3_600_000, 'clock set back'))
  expect(client.getQueryData(queryKey)).toEqual(statusKey(3000 - 3_600_000, 'clock set back'))
})

test('a first response that was under way when a run ended is asked for again', async () => {
  const client = new QueryClient()
  const queryKey = ['readRun', { params: { cluster: 'home', run: '12' } }]
  const states = ['running', 'succeeded']
  let count = 0
  const observer = new QueryObserver(client, {
    queryKey,
    queryFn: async () => {
      const state = states[(count += 1) - 1]
      await new Promise((done) => void setTimeout(done, 5))
      return state
    },
  })
  const stop = observer.subscribe(() => {})
  applyLiveMessage(client, 'home', { type: 'runs', ids: [12], listed: true })
  await expect.poll(() => client.getQueryData(queryKey)).toBe('succeeded')
  stop()
})

test('a list that was under way when its patch came is read again', async () => {
  const client = new QueryClient()
  let version = 0
  const observer = new QueryObserver(client, {
    queryKey: key,
    queryFn: async () => {
      const reply = { version: (version += 1), readAt: 100, rows: [] }
      await new Promise((done) => void setTimeout(done, 5))
      return reply
    },
  })
  const stop = observer.subscribe(() => {})
  applyLiveMessage(client, 'home', patch(1, 2))
  await expect.poll(() => client.getQueryData(key)).toMatchObject({ version: 2 })
  stop()
})

test('PVE is not read again until a run has done something', () => {
  const client = new QueryClient()
  client.setQueryData(['pve'], [])
  applyLiveMessage(client, 'home', { type: 'runs', ids: [12], listed: true, justStarted: true })
  expect(client.getQueryState(['pve'])?.isInvalidated).toBe(false)
  applyLiveMessage(client, 'home', { type: 'runs', ids: [12], listed: true })
  expect(client.getQueryState(['pve'])?.isInvalidated).toBe(true)
})
