import type { PveApi, PveTransport } from '@steward/pve-client'
import type { ClusterState } from '@steward/cluster-state'
import { describe, expect, test } from 'vitest'
import { createClusterPoller } from './cluster-poller.ts'
import { createRequestBudget } from './scheduler/budget.ts'

/** PVE's answers about a guest, a second node, and the quorum. */
type Said = {
  guest: string
  birch: 'online' | 'offline'
  quorate: boolean
  memory?: number
  tasks?: unknown[]
  more?: unknown[]
}

const answersOf = ({ guest, birch, quorate, memory = 0, tasks = [], more = [] }: Said): Record<string, unknown[]> => ({
  clusterResources: [
    { id: 'node/alder', type: 'node', node: 'alder', status: 'online' },
    { id: 'node/birch', type: 'node', node: 'birch', status: birch },
    {
      id: 'qemu/101',
      type: 'qemu',
      node: 'alder',
      vmid: 101,
      status: guest,
      uptime: 100,
      mem: memory,
      maxmem: 100,
      diskread: 1,
    },
    ...more,
  ],
  clusterTasks: tasks,
  // PVE renews this only when the membership changes.
  clusterStatus: [
    { id: 'cluster', type: 'cluster', name: 'home', quorate: 1 },
    { id: 'node/alder', type: 'node', name: 'alder', online: 1, local: 1 },
    { id: 'node/birch', type: 'node', name: 'birch', online: birch === 'online' ? 1 : 0 },
  ],
  clusterHaStatus: [{ id: 'quorum', type: 'quorum', quorate: quorate ? 1 : 0 }],
})

/**
 * A poller of a cluster that gives the same responses until the test changes them. Time passes only when it says so.
 */
async function setUp({ watched = true } = {}) {
  const calls: string[] = []
  const said: Said = { guest: 'stopped', birch: 'online', quorate: true }
  let now = 1_000_000
  let sleepers: (() => void)[] = []
  let refreshAt = Infinity
  let rebuilds = 0
  let isWatched = watched
  let isAsked = false
  const api = {
    async call(name: string, _: unknown, { keepRow = (row: unknown) => row } = {}) {
      calls.push(name)
      if (name === 'qemuStatus') return { data: { status: 'running', qmpstatus: 'running' }, via: 'alder' }
      return { data: (answersOf(said)[name] ?? []).map((row) => keepRow(row)), via: 'alder' }
    },
  }
  const poller = createClusterPoller({
    backupViewerOf: () => null,
    cluster: { id: 'home', name: 'home' },
    // The stubs have only the members that the poller uses.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    api: api as unknown as PveApi,
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    transport: { endpoints: () => [], health: () => [], aside: () => [] } as unknown as PveTransport,
    clock: {
      now: () => now,
      monotonic: () => now,
      sleep: (_, signal) =>
        new Promise((done) => {
          // Adding a listener takes longer with each one that is left.
          function wake() {
            signal?.removeEventListener('abort', wake)
            done()
          }
          sleepers.push(wake)
          signal?.addEventListener('abort', wake)
        }),
    },
    log: { debug() {}, info() {}, warn() {}, error() {} },
    budget: createRequestBudget(600),
    watched: () => isWatched,
    awaited: () => isWatched,
    areMetricsRequested: () => isAsked,
    onClusterState: () => void (rebuilds += 1),
    refreshAt: () => refreshAt,
    onHistory() {},
    restored: null,
  })
  // PVE's answers are resolved promises, so one turn of the event loop finishes all work.
  const settled = () => new Promise((done) => setImmediate(done))
  /** How often the status of the cluster is read while this many seconds pass. */
  async function readIn(seconds: number) {
    calls.length = 0
    for (let second = 0; second < seconds; second += 1) {
      now += 1000
      for (const wake of sleepers.splice(0)) wake()
      await settled()
    }
    return calls.filter((name) => name === 'clusterStatus').length
  }
  poller.start()
  await settled()
  const list = (status: string) => void (said.guest = status)
  /** How many times the cluster state is rebuilt while this many seconds pass. */
  async function rebuildsIn(seconds: number) {
    const before = rebuilds
    await readIn(seconds)
    return rebuilds - before
  }
  return {
    poller,
    said,
    asked: calls,
    readIn,
    rebuildsIn,
    list,
    nowSec: () => now / 1000,
    want: (at: number) => void (refreshAt = at),
    look: () => void (isWatched = true),
    ask: () => void (isAsked = true),
  }
}

test('when a node no longer accepts connections, the cluster is asked each second whether it has lost the node', async () => {
  const { poller, readIn, nowSec } = await setUp()
  await readIn(5)
  expect(await readIn(15)).toBe(3)
  poller.gathered().unreached.set('birch', nowSec())
  expect(await readIn(10)).toBe(10)
  await readIn(10)
  expect(await readIn(15)).toBe(3)
  await poller.stop()
})

test('the cluster is read once at the moment when a problem has lasted long enough to be reported', async () => {
  const { poller, readIn, nowSec, want } = await setUp()
  await readIn(3)
  want(nowSec() + 2)
  expect([await readIn(1), await readIn(1), await readIn(1), await readIn(1)]).toEqual([0, 1, 0, 0])
  await poller.stop()
})

test('a guest shows its confirmed change until PVE’s list has caught up', async () => {
  const { poller, readIn, list } = await setUp()
  await readIn(6)
  const state = () => poller.clusterState().guests.get('101')?.state
  expect(state()).toBe('stopped')
  poller.noteGuest({ vmid: 101, status: 'running' })
  await readIn(1)
  expect(state()).toBe('running')
  await readIn(10)
  expect(state()).toBe('running')
  list('running')
  await readIn(6)
  // From now on only PVE's list counts.
  list('stopped')
  await readIn(6)
  expect(state()).toBe('stopped')
  // If the list never confirms the change, the list wins in the end.
  poller.noteGuest({ vmid: 101, status: 'running' })
  await readIn(31)
  expect(state()).toBe('stopped')
  await poller.stop()
})

test('with no page open, readings of single nodes and guests are published with the next lists', async () => {
  const quiet = await setUp({ watched: false })
  await quiet.readIn(30)
  expect(await quiet.rebuildsIn(60)).toBeLessThanOrEqual(10)
  quiet.poller.noteGuest({ vmid: 101, status: 'running' })
  expect(await quiet.rebuildsIn(1)).toBe(1)
  await quiet.poller.stop()
})

describe('while no page is open', () => {
  const events: Record<string, { change: Partial<Said>; isShown: (clusterState: ClusterState) => boolean }> = {
    'a guest that stops': {
      change: { guest: 'stopped' },
      isShown: ({ guests }) => guests.get('101')?.state === 'stopped',
    },
    'a node that dies': {
      change: { birch: 'offline' },
      isShown: ({ nodes, quorum }) =>
        nodes.get('birch')?.state === 'offline' && quorum.views[0]?.online?.join() === 'alder',
    },
    'a lost quorum': { change: { quorate: false }, isShown: ({ quorum }) => quorum.state === 'lost' },
  }
  test.each(Object.entries(events))('%s is known within 15 seconds, at any moment', async (_, { change, isShown }) => {
    const { poller, said, readIn } = await setUp({ watched: false })
    const well: Said = { guest: 'running', birch: 'online', quorate: true }
    for (let moment = 0; moment < 60; moment += 11) {
      Object.assign(said, well)
      await readIn(60 + moment)
      expect(isShown(poller.clusterState())).toBe(false)
      Object.assign(said, change)
      await readIn(15)
      expect(isShown(poller.clusterState())).toBe(true)
    }
    await poller.stop()
  })

  test('the lists are read together again after some were read out of turn', async () => {
    const { poller, readIn, rebuildsIn, want, nowSec } = await setUp({ watched: false })
    await readIn(60)
    const usual = await rebuildsIn(130)
    for (let second = 1; second <= 14; second += 1) {
      want(nowSec() + second)
      await readIn(second + 1)
      want(Infinity)
      await readIn(60)
      expect(await rebuildsIn(130)).toBe(usual)
    }
    expect(usual).toBe(10)
    await poller.stop()
  })

  test('guest metrics are updated every 42 s, and at each reading while a program asks for them', async () => {
    const { poller, said, readIn, ask } = await setUp({ watched: false })
    said.guest = 'running'
    await readIn(60)
    const memory = () => poller.clusterState().guests.get('101')?.memory
    const seen = new Set()
    for (let second = 0; second < 120; second += 1) {
      said.memory = 10 + Math.floor(second / 2)
      await readIn(1)
      seen.add(memory())
    }
    expect(seen.size).toBeGreaterThanOrEqual(3)
    expect(seen.size).toBeLessThanOrEqual(5)
    ask()
    said.memory = 80
    await readIn(14)
    expect(memory()).toBe(80)
    await poller.stop()
  })

  test('lists that only confirm a healthy state are read rarely until a page is opened', async () => {
    const { poller, asked, readIn, look } = await setUp({ watched: false })
    await readIn(120)
    await readIn(300)
    const count = (name: string) => asked.filter((call) => call === name).length
    expect(count('clusterResources')).toBeGreaterThanOrEqual(23)
    expect(count('clusterStatus')).toBeLessThanOrEqual(5)
    expect(asked.length / 5).toBeLessThanOrEqual(20)
    await readIn(10)
    look()
    await readIn(5)
    expect(asked).toEqual(expect.arrayContaining(['clusterStatus', 'clusterTasks']))
    await poller.stop()
  })
})

describe('while a page is open', () => {
  test('a node that PVE shows offline is known within three seconds, at any moment', async () => {
    const { poller, said, readIn } = await setUp()
    for (let moment = 0; moment < 5; moment += 1) {
      said.birch = 'online'
      await readIn(10 + moment)
      expect(poller.clusterState().nodes.get('birch')?.state).not.toBe('offline')
      said.birch = 'offline'
      await readIn(3)
      expect(poller.clusterState().nodes.get('birch')?.state).toBe('offline')
    }
    await poller.stop()
  })

  test('the lists of a healthy cluster take at most 46 requests a minute', async () => {
    const { poller, asked, readIn } = await setUp()
    await readIn(10)
    await readIn(60)
    const lists = asked.filter((name) => /^cluster(Resources|Status|Tasks|HaStatus)$/.test(name))
    expect(new Set(lists).size).toBe(4)
    expect(lists.length).toBeLessThanOrEqual(46)
    await poller.stop()
  })
})

describe('a start task that has ended', () => {
  const task = (vmid: number, status = 'OK') => ({
    upid: `UPID:alder:${vmid}:${status}`,
    node: 'alder',
    type: 'qmstart',
    id: String(vmid),
    user: 'root@pam',
    starttime: 1000,
    endtime: 1001,
    status,
  })
  const statesAsked = (calls: string[]) => calls.filter((name) => name === 'qemuStatus').length

  test('shows its guest running before PVE’s list does, with one call', async () => {
    const { poller, said, asked, readIn } = await setUp()
    await readIn(6)
    said.tasks = [task(101)]
    await readIn(4)
    expect(poller.clusterState().guests.get('101')?.state).toBe('running')
    expect(statesAsked(asked)).toBe(1)
    await readIn(40)
    expect(statesAsked(asked)).toBe(0)
    await poller.stop()
  })

  test('costs no call if it failed, or if the list shows its result', async () => {
    const { poller, said, asked, readIn } = await setUp()
    await readIn(6)
    said.tasks = [task(101, 'start failed')]
    await readIn(6)
    expect([poller.clusterState().tasks.size, statesAsked(asked)]).toEqual([1, 0])
    said.guest = 'running'
    await readIn(6)
    said.tasks = [task(101, 'start failed'), task(101)]
    await readIn(6)
    expect([poller.clusterState().tasks.size, statesAsked(asked)]).toEqual([2, 0])
    await poller.stop()
  })

  test('leads to at most 20 calls when hundreds end at once', async () => {
    const { poller, said, asked, readIn } = await setUp()
    const vmids = Array.from({ length: 300 }, (_, index) => 200 + index)
    said.more = vmids.map((vmid) => ({ id: `qemu/${vmid}`, type: 'qemu', node: 'alder', vmid, status: 'stopped' }))
    await readIn(6)
    said.tasks = vmids.map((vmid) => task(vmid))
    await readIn(10)
    expect(statesAsked(asked)).toBe(20)
    await poller.stop()
  })
})

describe('a scrape while no page is open', () => {
  test('shows a node that PVE has just lost', async () => {
    const { poller, said, readIn } = await setUp({ watched: false })
    await readIn(20)
    said.birch = 'offline'
    await poller.membersNow()
    expect(poller.clusterState().nodes.get('birch')?.state).toBe('offline')
    await poller.stop()
  })

  test('costs one call however many programs ask, and makes no new cluster state', async () => {
    const { poller, asked, readIn } = await setUp({ watched: false })
    await readIn(20)
    asked.length = 0
    const before = poller.clusterState()
    await Promise.all(Array.from({ length: 50 }, () => poller.membersNow()))
    await poller.membersNow()
    expect(asked).toEqual(['clusterStatus'])
    expect(poller.clusterState()).toBe(before)
    await poller.stop()
  })
})
