import { nodeRow } from '@steward/contracts/testing'
import { PveError } from '@steward/pve-client'
import { buildClusterState, emptyClusterState } from '@steward/cluster-state'
import { expect, test, vi } from 'vitest'
import { RetrySoonError } from '../reading-store.ts'
import { emptyRoundResults } from '../round-results.ts'
import { roundContext } from '../testing/round-context.ts'
import { bulkStopRound } from './node-rounds.ts'
import { pollingRounds } from './rounds.ts'
import { lostNodeViewRound } from './view-rounds.ts'

const refusal = (kind: 'timeout' | 'forbidden') =>
  new PveError({ kind, reason: kind, call: 'nodeStatus', path: '/nodes/alder/status', retryable: false })

/** One node whose status call succeeds or fails as the test says, at a time that the test sets. */
function setUp() {
  const world = { now: 1000, error: null as Error | null }
  const gathered = emptyRoundResults()
  const call = async () => {
    if (world.error) throw world.error
    return { data: { loadavg: ['1.5'] } }
  }
  const context = roundContext(call, { nowSec: () => world.now, gathered })
  const details = pollingRounds.find(({ section }) => section === 'nodeDetails')
  const read = () => details?.read({ id: 'alder' }, context).catch(() => undefined)
  return { world, gathered, read, context }
}

test('details are dropped when a node has not reported them for a minute', async () => {
  const { world, gathered, read } = setUp()
  await read()
  world.error = refusal('timeout')
  world.now += 30
  await read()
  expect(gathered.nodeDetails.has('alder')).toBe(true)
  world.now += 30
  await read()
  expect(gathered.nodeDetails.has('alder')).toBe(false)
  world.error = null
  await read()
  expect(gathered.nodeDetails.has('alder')).toBe(true)
})

test('details are dropped at once when the permission to see them is gone', async () => {
  const { world, gathered, read } = setUp()
  await read()
  world.error = refusal('forbidden')
  await read()
  expect(gathered.nodeDetails.has('alder')).toBe(false)
})

test('a node without failures gets one call, a node with failures also one for later tasks', async () => {
  const calls: unknown[] = []
  const row = { upid: 'UPID:1', type: 'qmstart', id: '101', starttime: 900, endtime: 901, status: 'no disk' }
  const rows = [row, { ...row, upid: 'UPID:2', starttime: 950, endtime: 951, status: 'OK' }]
  const answer = async (_name: string, args: { errors?: boolean }) => {
    calls.push(args)
    return { data: args.errors ? rows.filter(({ status }) => status !== 'OK') : rows }
  }
  const context = roundContext(answer)
  const { gathered } = context
  const failures = pollingRounds.find(({ id }) => id === 'failures')
  await failures?.read({ id: 'alder', due: '0' }, context)
  expect(gathered.failures.get('alder')?.map(({ upid }) => upid)).toEqual(['UPID:1', 'UPID:2'])
  expect(calls).toHaveLength(2)
  rows.shift()
  await failures?.read({ id: 'alder', due: '901' }, context)
  expect(gathered.failures.get('alder')).toEqual([])
  expect(calls).toHaveLength(3)
})

test('a configuration is read at once after a change', () => {
  const { context } = setUp()
  const sweep = pollingRounds.find(({ id }) => id === 'guestConfigs')
  const resources = [
    { id: 'node/alder', type: 'node' as const, node: 'alder', status: 'online' },
    { id: 'qemu/101', type: 'qemu' as const, node: 'alder', vmid: 101, status: 'running', uptime: 60 },
  ]
  const task = (type: string, endtime: number) => ({
    upid: `UPID:alder:00000001:00000001:6A000000:${type}:101:root@pam:`,
    node: 'alder',
    type,
    id: '101',
    user: 'root@pam',
    starttime: endtime - 1,
    endtime,
    status: 'OK',
  })
  const targets = (tasks: ReturnType<typeof task>[], lock?: string) => {
    const readings = {
      now: 1000,
      resources: resources.map((row) => ({ ...row, ...(lock !== undefined && { lock }) })),
      tasks,
      status: null,
      ha: null,
      configNodes: null,
      qdevice: null,
      answers: [],
    }
    const { nodeDetails, guestConfigs, reportedAddresses } = emptyRoundResults()
    const clusterState = buildClusterState(
      { ...readings, nodeDetails, guestConfigs, reportedAddresses },
      emptyClusterState,
    )
    return sweep?.targets({ ...context, clusterState })
  }
  expect(targets([])).toEqual([{ id: '101' }])
  expect(targets([task('qmstart', 900)])).toEqual([{ id: '101' }])
  expect(targets([task('qmconfig', 900), task('qmconfig', 950)])).toEqual([{ id: '101', due: '950' }])
  // A clone's configuration is nearly empty until it is complete.
  expect(targets([], 'clone')).toEqual([])
  // It stays due after its task has left PVE's list.
  expect(targets([], 'backup')).toEqual([{ id: '101', due: '950' }])
})

test('the configuration of a guest that is being made is not kept, and is read again within seconds', async () => {
  const sweep = pollingRounds.find(({ id }) => id === 'guestConfigs')
  const rows = [{ key: 'lock', value: 'clone' }]
  const guest = { id: 'qemu/101', type: 'qemu' as const, node: 'alder', vmid: 101, status: 'stopped' }
  const context = roundContext(async () => ({ data: rows }), { clusterState: clusterStateOf('online', guest) })
  const { gathered } = context
  await expect(sweep?.read({ id: '101' }, context)).rejects.toBeInstanceOf(RetrySoonError)
  expect(gathered.inputs.guestConfigs.read.size + gathered.inputs.guestConfigs.missing.size).toBe(0)
  rows.pop()
  await sweep?.read({ id: '101' }, context)
  expect(gathered.inputs.guestConfigs.read.has('101')).toBe(true)
})

test('a node that accepts connections without answering is on, even if the cluster has lost it', async () => {
  const { context, gathered } = setUp()
  const lostViews = pollingRounds.find(({ id }) => id === 'lostViews')
  const knocks = pollingRounds.find(({ id }) => id === 'knocks')
  gathered.answers.set('alder', { node: 'alder', status: [], ha: null, readAt: 990, askedAt: 990, notAsked: null })
  const reaches = async (_: string, reach: string) => reach === 'connects'
  const roundContext = { ...context, answeredBefore: new Set(['alder']), reaches }
  await knocks?.read({ id: 'alder' }, roundContext)
  expect(gathered.answers.get('alder')?.notAsked).toBe('failed')
  await lostViews
    ?.read({ id: 'alder', due: '1005' }, { ...roundContext, clusterState: clusterStateOf('offline') })
    .catch(() => {})
  expect(gathered.answers.get('alder')?.notAsked).not.toBe('offline')
})

test('a node that refused connections just before the cluster lost it is off, without another wait', async () => {
  const { context, gathered, world } = setUp()
  const lostViews = pollingRounds.find(({ id }) => id === 'lostViews')
  const knocks = pollingRounds.find(({ id }) => id === 'knocks')
  const there = { node: 'alder', status: [], ha: null, readAt: 990, askedAt: 990, notAsked: null }
  gathered.answers.set('alder', there)
  const roundContext = { ...context, answeredBefore: new Set(['alder']), reaches: async () => false }
  await knocks?.read({ id: 'alder' }, roundContext)
  world.now += 5
  const clusterState = clusterStateOf('offline')
  const neverEnds = () => new Promise<boolean>(() => {})
  await lostViews?.read({ id: 'alder', due: '1005' }, { ...roundContext, clusterState, reaches: neverEnds })
  expect(gathered.answers.get('alder')).toMatchObject({ notAsked: 'offline', askedAt: 1005 })
  // The shortcut applies only once: later the node is tried again.
  await lostViews?.read({ id: 'alder', due: '1005' }, { ...roundContext, clusterState, reaches: async () => true })
  expect(gathered.answers.get('alder')?.notAsked).not.toBe('offline')
})

test('a node whose view is unknown is asked at once, beside the others', () => {
  const { context, gathered } = setUp()
  const roundContext = { ...context, clusterState: clusterStateOf('online'), endpoints: new Set(['alder']) }
  const askedBy = () =>
    pollingRounds
      .filter((round) => round.section === 'views' && round.id !== 'knocks' && round.targets(roundContext).length > 0)
      .map(({ id }) => id)
  expect(askedBy()).toEqual(['lostViews'])
  gathered.answers.set('alder', { node: 'alder', status: [], ha: null, readAt: 990, askedAt: 990, notAsked: null })
  expect(askedBy()).toEqual(['views'])
})

function clusterStateOf(status: string, ...guests: NonNullable<Parameters<typeof buildClusterState>[0]['resources']>) {
  const { nodeDetails, guestConfigs, reportedAddresses } = emptyRoundResults()
  const resources = [{ id: 'node/alder', type: 'node' as const, node: 'alder', status }, ...guests]
  const nothing = { status: null, tasks: null, ha: null, configNodes: null, qdevice: null, answers: [] }
  return buildClusterState(
    { now: 1000, resources, ...nothing, nodeDetails, guestConfigs, reportedAddresses },
    emptyClusterState,
  )
}

test('a stopped service stays the reason while the node takes seconds to say so again', async () => {
  const { context, gathered } = setUp()
  const answer = {
    node: 'alder',
    status: null,
    ha: null,
    readAt: null,
    askedAt: 990,
    notAsked: 'no-file-system',
  } as const
  gathered.answers.set('alder', answer)
  const roundContext = {
    ...context,
    answeredBefore: new Set(['alder']),
    reaches: async (_: string, reach: string) => reach === 'connects',
  }
  await pollingRounds.find(({ id }) => id === 'knocks')?.read({ id: 'alder' }, roundContext)
  expect(gathered.answers.get('alder')).toBe(answer)
  vi.useFakeTimers()
  const api = { ...context.api, call: () => new Promise<never>(() => {}) }
  void pollingRounds
    .find(({ id }) => id === 'lostViews')
    ?.read({ id: 'alder' }, { ...roundContext, api, clusterState: clusterStateOf('offline') })
  await vi.advanceTimersByTimeAsync(10_000)
  vi.useRealTimers()
  expect(gathered.answers.get('alder')).toBe(answer)
})

test.each([
  [false, 'silent'],
  [true, 'failed'],
])('if a node is known to be slow (%s), it is %s while a repeated call takes its time', async (isSlow, expected) => {
  const { context, gathered } = setUp()
  gathered.answers.set('alder', {
    node: 'alder',
    status: null,
    ha: null,
    readAt: null,
    askedAt: 990,
    notAsked: 'failed',
  })
  vi.useFakeTimers()
  const api = { ...context.api, call: () => new Promise<never>(() => {}) }
  void pollingRounds
    .find(({ id }) => id === 'lostViews')
    ?.read({ id: 'alder' }, { ...context, api, isSlow: () => isSlow, clusterState: clusterStateOf('online') })
  await vi.advanceTimersByTimeAsync(10_000)
  vi.useRealTimers()
  expect(gathered.answers.get('alder')?.notAsked).toBe(expected)
})

test.each([
  ['running', true],
  ['dead', false],
])('a stopall while pvescheduler is %s is a bulk action: %s', async (state, expected) => {
  const nodes = new Map([
    ['alder', nodeRow('alder', { shutdownAt: 900 })],
    ['beech', nodeRow('beech')],
  ])
  const context = roundContext(async () => ({ data: { state } }), { clusterState: { ...emptyClusterState, nodes } })
  expect(bulkStopRound.targets(context)).toEqual([{ id: 'alder', due: '900' }])
  await bulkStopRound.read({ id: 'alder' }, context)
  expect(context.gathered.bulkStops.get('alder') === 900).toBe(expected)
})

test('a node that had no quorum is asked at once when a node with quorum sees it', () => {
  const urgentIf = (quorate: boolean) => {
    const view = { online: ['alder', 'beech'], readAt: 1, notAsked: null }
    const views = [
      { ...view, node: 'alder', quorate: false },
      { ...view, node: 'beech', quorate },
    ]
    const clusterState = {
      ...emptyClusterState,
      nodes: new Map([['alder', nodeRow('alder')]]),
      quorum: { ...emptyClusterState.quorum, views },
    }
    const context = roundContext(async () => ({}), { clusterState, endpoints: new Set(['alder']) })
    context.gathered.answers.set('alder', { ...view, node: 'alder', status: [], ha: null })
    return lostNodeViewRound.targets(context).map(({ id }) => id)
  }
  expect(urgentIf(true)).toEqual(['alder'])
  expect(urgentIf(false)).toEqual([])
})

test.each([
  ['timeout', 'silent'],
  ['forbidden', 'no-right'],
] as const)('a member whose view fails again with %s counts as %s', async (kind, notAsked) => {
  const { world, gathered, context } = setUp()
  world.error = refusal(kind)
  await expect(lostNodeViewRound.read({ id: 'alder' }, context)).rejects.toBe(world.error)
  expect(gathered.answers.get('alder')).toMatchObject({ notAsked })
})
