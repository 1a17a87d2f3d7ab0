import { describe, expect, test } from 'vitest'
import type { PveResource } from '@steward/pve-format'
import type { ClusterState } from './cluster-state.ts'
import { clusterStatusRow, guestResource, memberStatusRow, nodeResource, buildTestState } from './testing/builders.ts'

describe('nodes', () => {
  test('whose usage data does not change are stalled, with everything on them', () => {
    const first = buildTestState({ resources: [nodeResource('alder'), guestResource(100)] })
    const later = buildTestState({ now: 10_060, resources: [nodeResource('alder'), guestResource(100)] }, first)
    expect(later.nodes.get('alder')).toMatchObject({
      state: 'online',
      unknown: 'statistics-stalled',
      stalledSince: 10_000,
    })
    expect(later.guests.get('100')).toMatchObject({ state: 'running', unknown: 'statistics-stalled' })
  })

  test('that only guests still refer to are ghosts', () => {
    const clusterState = buildTestState({
      resources: [nodeResource('alder'), guestResource(100, { node: 'cedar', status: 'unknown', name: undefined })],
    })
    expect(clusterState.nodes.get('cedar')).toMatchObject({ ghost: true, state: 'offline' })
    expect(clusterState.guests.get('100')?.unknown).toBe('node-offline')
  })

  test('have a state but no usage data without permissions', () => {
    const clusterState = buildTestState({
      resources: [{ id: 'node/alder', type: 'node', node: 'alder', status: 'online' }],
      status: null,
    })
    expect(clusterState.nodes.get('alder')).toMatchObject({ state: 'online', unknown: 'no-right', cpu: null })
  })
})

describe('a node that has lost the others and answers Steward', () => {
  const split = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 0)]
  const own = (values: Partial<PveResource> = {}) => [
    {
      node: 'birch',
      status: [{ ...clusterStatusRow, quorate: 0 }, memberStatusRow('alder', 0), memberStatusRow('birch', 1)],
      ha: null,
      resources: [
        nodeResource('alder', { status: 'offline' }),
        nodeResource('birch', { uptime: 5200, ...values }),
        onBirch({ uptime: 320 }),
      ],
      readAt: 10_200,
      notAsked: null,
    },
  ]
  const onBirch = (values: Partial<PveResource> = {}) => guestResource(100, { node: 'birch', ...values })
  const before = buildTestState({
    status: [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 1)],
    resources: [nodeResource('alder'), nodeResource('birch'), onBirch()],
  })
  const stale = [nodeResource('alder', { uptime: 5200 }), nodeResource('birch', { status: 'offline' }), onBirch()]
  const lost = buildTestState({ now: 10_195, status: split, resources: stale }, before)
  const cutOff = buildTestState({ now: 10_200, status: split, resources: stale, answers: own() }, lost)

  test('reports its own state and guests', () => {
    expect(lost.guests.get('100')?.unknown).toBe('node-offline')
    expect(cutOff.nodes.get('birch')).toMatchObject({ state: 'cut-off', unknown: null, cpu: 0.1 })
    expect(cutOff.guests.get('100')).toMatchObject({ state: 'running', unknown: null, startedAt: 9880 })
  })

  test('has not lost a guest for which it has no new metrics yet', () => {
    const answers = own().map((answer) => ({ ...answer, resources: [...answer.resources.slice(0, 2), onBirch()] }))
    const read = (last: ClusterState) => buildTestState({ now: 10_200, status: split, resources: stale, answers }, last)
    expect(read(lost).guests.get('100')).toMatchObject({ unknown: 'not-read-yet', lostWithNode: false })

    const refused = {
      node: 'birch',
      status: null,
      ha: null,
      readAt: null,
      askedAt: 10_197,
      notAsked: 'offline',
    } as const
    const off = buildTestState({ now: 10_197, status: split, resources: stale, answers: [refused] }, lost)
    expect(read(off).guests.get('100')?.lostWithNode).toBe(true)
  })

  test('is not the one that is cut off if it has quorum', () => {
    const answers = own().map((answer) => ({
      ...answer,
      status: [clusterStatusRow, memberStatusRow('alder', 0), memberStatusRow('birch', 1)],
    }))
    const alone = [{ ...clusterStatusRow, quorate: 0 }, memberStatusRow('alder', 1), memberStatusRow('birch', 0)]
    const main = { node: 'alder', status: alone, ha: null, readAt: 10_200, notAsked: null }
    const clusterState = buildTestState(
      { now: 10_202, status: alone, resources: stale, answers: [main, ...answers] },
      lost,
    )
    expect([...clusterState.nodes.values()].map(({ name, state }) => [name, state])).toEqual([
      ['alder', 'cut-off'],
      ['birch', 'online'],
    ])
    const next = buildTestState(
      { now: 10_205, status: alone, resources: stale, answers: [main, ...answers] },
      clusterState,
    )
    expect(next.nodes.get('birch')?.state).toBe('online')
    expect(clusterState.guests.get('100')).toMatchObject({ state: 'running', unknown: null })
  })

  test('has reported nothing about its storages before its first usage data', () => {
    const local = { id: 'storage/birch/local', type: 'storage', node: 'birch', storage: 'local', status: 'unknown' }
    const answers = own({ uptime: undefined }).map((answer) => ({ ...answer, resources: [...answer.resources, local] }))
    const blank = { ...before, memory: { ...before.memory, nodes: new Map() } }
    const clusterState = buildTestState({ now: 10_200, status: split, resources: stale, answers }, blank)
    expect(clusterState.storages.get('birch/local')?.unknown).toBe('starting')
  })

  test('is ignored for a guest that was recovered on another node', () => {
    const recovered = [
      nodeResource('alder'),
      nodeResource('birch', { status: 'offline' }),
      guestResource(100, { uptime: 5 }),
    ]
    const clusterState = buildTestState({ now: 10_260, status: split, resources: recovered, answers: own() }, cutOff)
    expect(clusterState.guests.get('100')).toMatchObject({ node: 'alder', state: 'running' })
  })

  test('has not lost its guests when it rejoins before their next metrics', () => {
    const missed = buildTestState({ now: 10_205, status: split, resources: stale }, cutOff)
    expect(missed.guests.get('100')?.lostWithNode).toBe(true)
    const status = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 1)]
    const resources = [nodeResource('alder'), nodeResource('birch', { uptime: 5200 }), onBirch()]
    const rejoined = buildTestState({ now: 10_210, status, resources }, missed)
    expect(rejoined.guests.get('100')).toMatchObject({ unknown: 'not-read-yet', lostWithNode: false })
  })

  test('is not starting when it sees the others again', () => {
    const whole = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 1)]
    const healed = buildTestState(
      {
        now: 10_210,
        status: whole,
        resources: [nodeResource('alder'), nodeResource('birch', { uptime: 5200 }), onBirch()],
      },
      cutOff,
    )
    expect(healed.nodes.get('birch')).toMatchObject({ state: 'online', unknown: null })
    const next = buildTestState(
      {
        now: 10_215,
        status: whole,
        resources: [nodeResource('alder'), nodeResource('birch', { uptime: 5200 }), onBirch()],
      },
      healed,
    )
    expect(next.nodes.get('birch')?.unknown).toBeNull()
  })
})

test('a guest is not lost if its node is on but cannot report its state', () => {
  const whole = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 1)]
  const split = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 0)]
  const onBirch = guestResource(100, { node: 'birch' })
  const before = buildTestState({ status: whole, resources: [nodeResource('alder'), nodeResource('birch'), onBirch] })
  const look = (notAsked: 'no-file-system' | 'offline', now: number, last: ClusterState) => {
    const answers = [{ node: 'birch', status: null, ha: null, readAt: null, askedAt: now, notAsked }]
    const resources = [
      nodeResource('alder'),
      nodeResource('birch', { status: 'offline' }),
      { ...onBirch, status: 'unknown' },
    ]
    return buildTestState({ now, status: split, resources, answers }, last)
  }
  const mute = look('no-file-system', 10_010, before)
  expect(mute.nodes.get('birch')).toMatchObject({ state: 'offline', unknown: 'node-silent' })
  // The guest's last state is kept, even after PVE has forgotten it.
  const lastSeen = { state: 'unknown', rawState: 'running' }
  expect(mute.guests.get('100')).toMatchObject({ ...lastSeen, unknown: 'node-silent', lostWithNode: false })
  // The node was up all along, so it does not count as starting when the others see it again.
  const healed = buildTestState(
    { now: 10_015, status: whole, resources: [nodeResource('alder'), nodeResource('birch'), onBirch] },
    mute,
  )
  expect(healed.guests.get('100')).toMatchObject({ state: 'running', unknown: null })
  const off = look('offline', 10_020, mute)
  const booted = look('no-file-system', 10_025, off)
  const back = buildTestState(
    { now: 10_030, status: whole, resources: [nodeResource('alder'), nodeResource('birch'), onBirch] },
    booted,
  )
  expect(back.nodes.get('birch')?.unknown).toBe('starting')
  expect(off.guests.get('100')).toMatchObject({ ...lastSeen, unknown: 'node-offline', lostWithNode: true })
  // While the node boots, its services do not respond either: the guest counts as lost until it is running.
  const stopped = buildTestState(
    {
      now: 10_090,
      status: whole,
      resources: [nodeResource('alder'), nodeResource('birch'), { ...onBirch, status: 'stopped' }],
    },
    back,
  )
  for (const { guests } of [booted, back, stopped]) expect(guests.get('100')?.lostWithNode).toBe(true)
})

test('a node that has just joined is starting, not offline', () => {
  const two = [clusterStatusRow, memberStatusRow('alder', 1)]
  const before = buildTestState({ now: 10_000, status: two, resources: [nodeResource('alder')] })
  const status = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 0)]
  const resources = [nodeResource('alder'), nodeResource('birch', { status: 'offline' })]
  const joining = buildTestState({ now: 10_005, status, resources }, before)
  expect(joining.nodes.get('birch')).toMatchObject({ state: 'unknown', unknown: 'starting' })
  const still = buildTestState({ now: 10_010, status, resources }, joining)
  expect(still.nodes.get('birch')?.unknown).toBe('starting')
  const inVain = buildTestState({ now: 10_200, status, resources }, still)
  expect(inVain.nodes.get('birch')?.state).toBe('offline')
  const there = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 1)]
  const joined = buildTestState(
    { now: 10_015, status: there, resources: [nodeResource('alder'), nodeResource('birch')] },
    still,
  )
  expect(joined.nodes.get('birch')?.state).toBe('online')
})

test('a guest that was off on purpose when its node failed does not count as lost', () => {
  const there = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 1)]
  const off = guestResource(100, { node: 'birch', status: 'stopped', uptime: 0 })
  const guestConfigs = new Map([['100', { startsAtBoot: false, addresses: [], readAt: 1 }]])
  const before = buildTestState({
    status: there,
    resources: [nodeResource('alder'), nodeResource('birch'), off],
    guestConfigs,
  })
  const status = [clusterStatusRow, memberStatusRow('alder', 1), memberStatusRow('birch', 0)]
  const resources = [nodeResource('alder'), nodeResource('birch', { status: 'offline' }), { ...off, status: 'unknown' }]
  const lost = buildTestState({ now: 10_195, status, resources, guestConfigs }, before)
  const later = buildTestState({ now: 10_200, status, resources, guestConfigs }, lost)
  expect(later.guests.get('100')).toMatchObject({ state: 'unknown', offOnPurpose: 'not-started-at-boot' })
})

test('the expected votes only count as lowered after two readings', () => {
  const answers = (readAt: number, quorate = 1) => [
    {
      node: 'alder',
      status: [{ ...clusterStatusRow, quorate }, memberStatusRow('alder', 1), memberStatusRow('birch', 0)],
      ha: null,
      readAt,
      notAsked: null,
    },
  ]
  const first = buildTestState({ answers: answers(10_000) })
  expect(first.quorum).toMatchObject({ expectedLowered: false, present: null, mayFail: null })
  const same = buildTestState({ answers: answers(10_000) }, first)
  expect(same.quorum.expectedLowered).toBe(false)
  const second = buildTestState({ answers: answers(10_005) }, same)
  expect(second.quorum).toMatchObject({ expectedLowered: true, present: 1, needed: 1 })
  expect(buildTestState({ answers: answers(10_005, 0) }, first).quorum).toMatchObject({
    state: 'lost',
    expectedLowered: false,
  })
  const repaired = buildTestState({ answers: answers(10_005) }, buildTestState({ answers: answers(10_000, 0) }))
  expect(repaired.quorum).toMatchObject({ state: 'lost', present: 1 })
  expect(buildTestState({ answers: answers(10_010) }, repaired).quorum.expectedLowered).toBe(true)
})
