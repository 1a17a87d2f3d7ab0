import { PveError } from '@steward/pve-client'
import { buildClusterState, emptyClusterState } from '@steward/cluster-state'
import { describe, expect, test } from 'vitest'
import { noReadings } from '../../../testing/no-readings.ts'
import { RetrySoonError } from '../reading-store.ts'
import { emptyRoundResults } from '../round-results.ts'
import { roundContext } from '../testing/round-context.ts'
import { readingRounds } from './reading-rounds.ts'

const clusterState = buildClusterState(
  {
    ...noReadings,
    now: 10_000,
    resources: [
      { id: 'node/alder', type: 'node', node: 'alder', status: 'online', uptime: 9000 },
      ...[100, 101, 102].map((vmid) => ({
        id: `qemu/${vmid}`,
        type: 'qemu',
        vmid,
        node: 'alder',
        status: vmid === 102 ? 'stopped' : 'running',
        uptime: 9000,
      })),
    ],
  },
  emptyClusterState,
)
const executor = { ide2: 'local-lvm:vm-1-cloudinit,media=cdrom' }

/** Three guests with these configurations. Calls get the response of their name, or fail with it. */
function setUp(configs: Record<string, Record<string, string>>, answers: Record<string, unknown>) {
  const calls: string[] = []
  const gathered = emptyRoundResults()
  for (const [id, values] of Object.entries(configs))
    gathered.inputs.guestConfigs.read.set(id, { value: { values, pending: [] }, readAt: 1, call: 'x' })
  const call = async (name: string) => {
    calls.push(name)
    const answer = typeof answers[name] === 'function' ? answers[name]() : answers[name]
    if (answer instanceof Error) throw answer
    return { data: answer, ms: 3000 }
  }
  const context = roundContext(call, { clusterState, gathered })
  const round = (id: string) => readingRounds.find((candidate) => candidate.id === id)
  const valueOf = (id: 'agents' | 'cloudInit') => gathered.inputs[id].read.get('100')?.value
  return { asked: calls, context, round, valueOf }
}

test('cloud-init is read only for running guests with a cloud-init drive', async () => {
  const { context, round, valueOf } = setUp(
    { 100: executor, 101: {}, 102: executor },
    { qemuCloudinit: [{ key: 'ciuser', value: 'a', pending: 'b' }] },
  )
  expect(round('cloudInit')?.targets(context)).toEqual([{ id: '100' }])
  await round('cloudInit')?.read({ id: '100' }, context)
  expect(valueOf('cloudInit')).toEqual([{ key: 'ciuser', value: 'a', pending: 'b' }])
})

test('the kernel is read only for guests with a passed-through device', async () => {
  const answers = {
    agentPing: {},
    agentFsinfo: { result: [] },
    agentOsinfo: { result: { 'kernel-release': '6.8.0-1012-kvm' } },
  }
  const plain = setUp({ 100: {} }, answers)
  await plain.round('agents')?.read({ id: '100' }, plain.context)
  expect(plain.asked).toEqual(['agentPing', 'agentFsinfo'])
  expect(plain.valueOf('agents')).toMatchObject({ answers: true, kernel: null })
  const handed = setUp({ 100: { hostpci0: '0000:01:00.0' } }, answers)
  await handed.round('agents')?.read({ id: '100' }, handed.context)
  expect(handed.valueOf('agents')).toMatchObject({ answers: true, kernel: '6.8.0-1012-kvm' })
})

test('an agent that answers without reporting its kernel is not called silent', async () => {
  const refused = new PveError({
    kind: 'failed',
    reason: 'command disabled',
    call: 'agentOsinfo',
    path: '/x',
    retryable: false,
  })
  for (const agentOsinfo of [refused, { result: { error: { class: 'CommandNotFound' } } }, { result: {} }]) {
    const answers = { agentPing: {}, agentFsinfo: { result: [] }, agentOsinfo }
    const { context, round, valueOf } = setUp({ 100: { usb0: 'host=1a86:55d4' } }, answers)
    await round('agents')?.read({ id: '100' }, context)
    expect(valueOf('agents')).toMatchObject({ answers: true, kernel: null })
  }
})

test.each([{ frozen: true }, { unknown: 'node-silent' }] as const)('a VM with %o is not pinged', (change) => {
  const { context, round } = setUp({}, {})
  context.gathered.agentEnabled.add('100').add('101')
  const guests = new Map([...clusterState.guests].map(([id, row]) => [id, id === '100' ? { ...row, ...change } : row]))
  expect(round('agents')?.targets({ ...context, clusterState: { ...clusterState, guests } })).toEqual([{ id: '101' }])
})

describe('a failed ping', () => {
  const reason = 'QEMU guest agent is not running'
  const agentPing = new PveError({ kind: 'failed', reason, call: 'agentPing', path: '/x', retryable: false })
  const running = { status: 'running', qmpstatus: 'running', 'running-qemu': '10.0.2' }

  test.each([
    ['paused', { ...running, qmpstatus: 'paused' }],
    ['halted by a full storage', { ...running, qmpstatus: 'io-error' }],
    ['stopped', { status: 'stopped', qmpstatus: 'stopped' }],
    ['frozen', { status: 'running', qmpstatus: 'running' }],
  ])('is not recorded for a VM that is listed as running but is %s', async (_, qemuStatus) => {
    const { context, round, valueOf } = setUp({ 100: {} }, { agentPing, qemuStatus })
    await expect(round('agents')?.read({ id: '100' }, context)).rejects.toBeInstanceOf(RetrySoonError)
    expect(valueOf('agents')).toBeUndefined()
  })

  test('is not recorded if the VM was resumed meanwhile', async () => {
    const pings = [agentPing, {}]
    const answers = { agentPing: () => pings.shift(), qemuStatus: running, agentFsinfo: { result: [] } }
    const { context, round, valueOf } = setUp({ 100: {} }, answers)
    context.gathered.agentFailedAt.set('100', 9999)
    await round('agents')?.read({ id: '100' }, context)
    expect(valueOf('agents')).toMatchObject({ answers: true })
    expect(context.gathered.agentFailedAt.has('100')).toBe(false)
  })

  test('of a running VM is recorded, and repeated after 2 and 15 minutes', async () => {
    const { asked, context, round, valueOf } = setUp({ 100: {} }, { agentPing, qemuStatus: running })
    context.gathered.agentEnabled.add('100')
    await round('agents')?.read({ id: '100' }, context)
    expect(valueOf('agents')).toEqual({ answers: false, message: reason, since: 10_000 })
    const dueAfter = (sec: number) => round('agents')?.targets({ ...context, nowSec: () => 10_000 + sec })[0]?.due
    expect([120, 121, 900, 3600].filter((sec) => dueAfter(sec) !== dueAfter(sec - 1))).toEqual([120, 900])
    expect(dueAfter(0)).toBeUndefined()
    asked.length = 0
    await round('agents')?.read({ id: '100' }, context)
    expect(asked).toEqual(['agentPing'])
  })

  test('of a VM without a system is repeated every hour, until that has written to its disk', async () => {
    const scsi0 = { rd_bytes: 512, wr_bytes: 0 }
    const qemuStatus = () => ({ ...running, blockstat: { scsi0 } })
    const { context, round, valueOf } = setUp({ 100: { scsi0: 'local:vm-100-disk-0' } }, { agentPing, qemuStatus })
    context.gathered.agentEnabled.add('100')
    await round('agents')?.read({ id: '100' }, context)
    expect(valueOf('agents')).toMatchObject({ lacksSystem: true })
    const dueAfter = (sec: number) => round('agents')?.targets({ ...context, nowSec: () => 10_000 + sec })[0]?.due
    expect(dueAfter(7200)).not.toBe(dueAfter(3600))
    scsi0.wr_bytes = 1e7
    await round('agents')?.read({ id: '100' }, context)
    expect(valueOf('agents')).not.toHaveProperty('lacksSystem')
  })
})

test('a removed node is asked as soon as it is on, and not before', async () => {
  const status = [{ type: 'node', name: 'alder', online: 1 }]
  for (const isOn of [false, true]) {
    const { asked, context, round } = setUp({}, { clusterStatus: status })
    let now = 10_000
    const lives = { ...context, removed: ['birch'], nowSec: () => now, reaches: async () => isOn }
    const [first = { id: '' }] = round('runningGhosts')?.targets(lives) ?? []
    await round('runningGhosts')?.read(first, lives)
    expect(context.gathered.inputs.runningGhosts.read.get('*')?.value).toEqual(isOn ? ['birch'] : [])
    expect(asked).toEqual(isOn ? ['clusterStatus'] : [])
    // Another target is due at once.
    now += 5
    expect(round('runningGhosts')?.targets(lives)).not.toEqual([first])
  }
})

test('only services that PVE needs are read again and again while they are down', () => {
  const { context, round } = setUp({}, {})
  const duesWith = (service: string) => {
    const value = [{ service, name: service, state: 'dead', 'active-state': 'inactive', 'unit-state': 'enabled' }]
    context.gathered.inputs.nodeServices.read.set('alder', { value, readAt: 1, call: 'x' })
    return round('nodeServices')?.targets(context)
  }
  expect(duesWith('pvescheduler')).toEqual([{ id: 'alder', due: 'down 500' }])
  expect(duesWith('pvedaemon')).toEqual([{ id: 'alder', due: 'down 500', hasFault: true }])
  // A standalone node has corosync installed, but never runs it.
  expect(duesWith('corosync')).toEqual([{ id: 'alder' }])
  expect(duesWith('ksmtuned')).toEqual([{ id: 'alder' }])
})

test('replication is not read without quorum, because PVE would leave the call waiting', () => {
  const { context, round } = setUp({}, {})
  const targets = (state: 'quorate' | 'lost') =>
    round('nodeReplication')?.targets({
      ...context,
      clusterState: { ...clusterState, quorum: { ...clusterState.quorum, state } },
    })
  expect(targets('quorate')).toEqual([{ id: 'alder' }])
  expect(targets('lost')).toEqual([])
})

test('the guests without a backup job are read again as soon as the jobs have changed', async () => {
  const gathered = emptyRoundResults()
  const [jobs, notBackedUp] = ['backupJobs', 'notBackedUp'].map((name) => readingRounds.find(({ id }) => id === name))
  async function dueAfter(data: readonly object[]) {
    const context = roundContext(async () => ({ data }), { clusterState, gathered })
    await jobs?.read({ id: '*' }, context)
    return notBackedUp?.targets(context)[0]?.due
  }
  expect([await dueAfter([]), await dueAfter([])]).toEqual([undefined, undefined])
  const due = await dueAfter([{ id: 'nightly', all: 1 }])
  expect(due).toBeDefined()
  expect(await dueAfter([{ all: 1, id: 'nightly' }])).toBe(due)
  expect(await dueAfter([])).not.toBe(due)
})

test('a late reply without QEMU’s fields only shows a frozen VM if its node answers other calls in time', async () => {
  const read = async (controlMs: number) => {
    const gathered = emptyRoundResults()
    const call = async (name: string) =>
      name === 'qemuStatus'
        ? { data: { status: 'running', qmpstatus: 'running' }, ms: 4000 }
        : { data: {}, ms: controlMs }
    const round = readingRounds.find(({ id }) => id === 'qemuAnswers')
    await round?.read({ id: '100' }, roundContext(call, { clusterState, gathered }))
    return gathered.inputs.qemuAnswers.read.get('100')?.value
  }
  expect(await read(20)).toBe(false)
  await expect(read(3000)).rejects.toThrow(RetrySoonError)
})
