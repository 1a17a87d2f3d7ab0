import { buildClusterState, emptyClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { emptyRoundResults } from '../round-results.ts'
import { roundContext } from '../testing/round-context.ts'
import { createRequestBudget } from './budget.ts'
import { createRoundSchedule } from './round-schedule.ts'

test('a node that has long been silent is still checked every ten seconds, so that its return is soon noticed', async () => {
  const world = { now: 1_000_000_000, asked: 0 }
  const gathered = emptyRoundResults()
  const resources = [{ id: 'node/alder', type: 'node' as const, node: 'alder', status: 'online' }]
  const nothing = { status: null, tasks: null, ha: null, configNodes: null, qdevice: null, answers: [] }
  gathered.answers.set('alder', { node: 'alder', status: null, ha: null, readAt: null, notAsked: 'silent' })
  async function call(): Promise<never> {
    world.asked += 1
    throw new Error('no answer')
  }
  const context = roundContext(call, {
    nowSec: () => world.now / 1000,
    clusterState: buildClusterState({ now: 1, resources, ...nothing, ...gathered, answers: [] }, emptyClusterState),
    readAt: 1,
    gathered,
    endpoints: new Set(['alder']),
    answeredBefore: new Set(['alder']),
  })
  const schedule = createRoundSchedule({
    clock: { now: () => world.now, monotonic: () => world.now, sleep: async () => {} },
    budget: createRequestBudget(600),
    watched: () => true,
    isConnected: () => true,
    mayScan: () => true,
    context: () => context,
    clusterState: () => context.clusterState,
    onRead() {},
    onMostFailed() {},
  })
  async function pass(seconds: number) {
    world.asked = 0
    for (let second = 0; second < seconds; second += 1) {
      world.now += 1000
      for (const step of schedule.urgent) await step()
    }
    return world.asked
  }
  await pass(300)
  expect(await pass(60)).toBe(6)
})

test('the first check reads everything that users wait for at once, without using the budget', async () => {
  const calls: string[] = []
  const resources = [
    { id: 'node/alder', type: 'node' as const, node: 'alder', status: 'online', uptime: 9000, maxcpu: 4, maxmem: 8 },
    ...[101, 102].map((vmid) => ({
      id: `lxc/${vmid}`,
      type: 'lxc' as const,
      node: 'alder',
      vmid,
      status: 'running',
      uptime: 60,
    })),
  ]
  const nothing = { status: null, tasks: null, ha: null, configNodes: null, qdevice: null, answers: [] }
  const budget = createRequestBudget(10)
  const context = roundContext(
    async (name: string) => {
      calls.push(name)
      budget.note(1_000_000_000, true)
      return { data: [] }
    },
    {
      clusterState: buildClusterState(
        { now: 1, resources, ...nothing, ...emptyRoundResults(), answers: [] },
        emptyClusterState,
      ),
    },
  )
  const schedule = createRoundSchedule({
    clock: {
      now: () => 1_000_000_000,
      monotonic: () => 1_000_000_000,
      sleep: () => new Promise((done) => setTimeout(done, 50)),
    },
    budget,
    watched: () => false,
    isConnected: () => true,
    mayScan: () => true,
    context: () => context,
    clusterState: () => context.clusterState,
    onRead() {},
    onMostFailed() {},
  })
  // Slow calls wait for the quick ones.
  await schedule.slow()
  expect(calls).toEqual([])
  await schedule.quick()
  expect(calls).toEqual(expect.arrayContaining(['nodeStatus', 'nodeSubscription', 'lxcPending', 'storageConfig']))
  expect(calls).not.toContain('lxcSnapshots')
  expect(calls).not.toContain('nodeDisks')
  await schedule.slow()
  expect(calls).toContain('nodeDisks')
  expect(schedule.isHurried()).toBe(false)
  expect(calls.length).toBeGreaterThan(budget.perMinute)
  // From now on one at a time, as far as the budget allows.
  const before = calls.length
  for (let step = 0; step < 20; step += 1) await schedule.quick()
  expect(calls.slice(before)).toEqual(['nodeHosts', 'nodeDns', 'lxcSnapshots', 'lxcSnapshots'])
})

test('when thousands of guests cannot be read, that is reported without listing all of them after each failure', async () => {
  const guests = Array.from({ length: 2000 }, (_, index) => 100 + index)
  const resources = [
    { id: 'node/alder', type: 'node' as const, node: 'alder', status: 'online', uptime: 9000 },
    ...guests.map((vmid) => ({ id: `lxc/${vmid}`, type: 'lxc' as const, node: 'alder', vmid, status: 'stopped' })),
  ]
  const nothing = { status: null, tasks: null, ha: null, configNodes: null, qdevice: null, answers: [] }
  const clusterState = buildClusterState(
    { now: 1, resources, ...nothing, ...emptyRoundResults(), answers: [] },
    emptyClusterState,
  )
  const counts = { failed: 0, listed: 0, reported: 0 }
  const values = clusterState.guests.values.bind(clusterState.guests)
  clusterState.guests.values = () => {
    counts.listed += 1
    return values()
  }
  const context = roundContext(
    async () => {
      counts.failed += 1
      throw new Error('no answer')
    },
    { clusterState },
  )
  await createRoundSchedule({
    clock: { now: () => 1e9, monotonic: () => 1e9, sleep: () => new Promise(() => {}) },
    budget: createRequestBudget(10),
    watched: () => false,
    isConnected: () => true,
    mayScan: () => true,
    context: () => context,
    clusterState: () => clusterState,
    onRead() {},
    onMostFailed: (section) => void (counts.reported += section === 'guestConfigs' ? 1 : 0),
  }).quick()
  expect(counts.failed).toBeGreaterThanOrEqual(guests.length)
  expect(counts.reported).toBeGreaterThan(0)
  expect(counts.listed).toBeGreaterThan(0)
  expect(counts.listed).toBeLessThan(guests.length / 4)
})

test.each([
  ['vzdump', 'job errors', true, ['nodeTasks']],
  ['vzdump', 'job errors', false, ['nodeTasks']],
  ['vzdump', 'OK', false, []],
  ['qmstart', 'failed', false, ['taskLog']],
])(
  'while polling uses up its share, %s ends with "%s" (a page is open: %s): reads %j',
  async (type, status, isWatched, calls) => {
    const resources = [{ id: 'node/alder', type: 'node' as const, node: 'alder', status: 'online', uptime: 9000 }]
    const readings = {
      now: 100,
      resources,
      status: null,
      ha: null,
      configNodes: null,
      qdevice: null,
      ...emptyRoundResults(),
      answers: [],
    }
    const sent: string[] = []
    const context = roundContext(
      async (name: string) => {
        sent.push(name)
        return { data: [] }
      },
      { clusterState: buildClusterState({ ...readings, tasks: [] }, emptyClusterState) },
    )
    const budget = createRequestBudget(10)
    const schedule = createRoundSchedule({
      clock: { now: () => 1e9, monotonic: () => 1e9, sleep: () => new Promise(() => {}) },
      budget,
      watched: () => isWatched,
      isConnected: () => true,
      mayScan: () => true,
      context: () => context,
      clusterState: () => context.clusterState,
      onRead() {},
      onMostFailed() {},
    })
    await schedule.quick()
    while (budget.hasRoom(1e9, true)) budget.note(1e9, true)
    sent.length = 0
    const task = {
      upid: 'UPID:alder:00000001:00000001:00000050:task::root@pam:',
      node: 'alder',
      type,
      id: '',
      user: 'root@pam',
      starttime: 80,
      endtime: 90,
      status,
    }
    context.clusterState = buildClusterState({ ...readings, tasks: [task] }, context.clusterState)
    await schedule.quick()
    await schedule.quick()
    expect(sent).toEqual(calls)
  },
)
