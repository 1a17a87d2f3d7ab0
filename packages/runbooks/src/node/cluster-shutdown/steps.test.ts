import { describe, expect, test } from 'vitest'
import { exportPlan } from '../../export/export.ts'
import { PveUnreachable } from '../../reader/errors.ts'
import { now } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { plannedCalls, plannedStep, plannedSteps, planIn } from '../../testing/tables.ts'
import { active, clusterWith, membersOnline, type TestGuest } from './testing/situation.ts'

const id = 'cluster-shutdown'
const on = (vmid: number, more: Partial<TestGuest> = {}): TestGuest => ({ vmid, node: 'alder', ...more })
const order = (place: number) => ({ config: { startup: `order=${place}` } })

async function listsOf(call: string, situation: Situation): Promise<string> {
  const calls = (await plannedCalls(id, situation)).filter((line) => line.includes(`/${call} `))
  return calls.map((line) => /vms=(\S+)/.exec(line)?.[1]).join(' ')
}

const stepsLike = async (pattern: RegExp, situation: Situation): Promise<string> =>
  (await plannedSteps(id, situation)).flatMap((step) => (pattern.test(step.id) ? step.id : [])).join(' ')

describe('guests', () => {
  test.each<[string, TestGuest[], string]>([
    ['in reverse start order', [on(101, order(1)), on(102, order(2)), on(103), on(104)], '103,104 102 101'],
    [
      'a NAS after its users, whatever their order',
      [on(101, { serves: { nas: [102] } }), on(102, order(1))],
      '102 101',
    ],
    [
      'a router after the DNS server that it uses itself',
      [on(101, { serves: { gateway: [102, 103] } }), on(102, { serves: { dns: [101, 103] } }), on(103)],
      '103 102 101',
    ],
    ['only those that run', [on(101), on(102, { status: 'stopped' })], '101'],
  ])('are shut down %s, and started the other way round', async (_, guests, expected) => {
    expect(await listsOf('stopall', clusterWith(guests))).toBe(expected)
    expect(await listsOf('startall', clusterWith(guests))).toBe(expected.split(' ').toReversed().join(' '))
  })

  test('that Steward needs are left to their nodes', async () => {
    const guests = [on(101), on(102, { serves: { nas: [101] } }), on(103, { serves: { gateway: [104] } }), on(104)]
    const inside = { ...clusterWith(guests), self: { vmid: 101, node: 'alder' } }
    expect(await listsOf('stopall', inside)).toBe('104 103')
    expect(await listsOf('stopall', { ...inside, 'guest.isInOwnSubnet': false })).toBe('104')
  })

  test('that are stopped do not start at the next boot', async () => {
    const guests = [on(101, { status: 'stopped', config: { onboot: '1' } }), on(102, { status: 'stopped' })]
    expect((await plannedCalls(id, clusterWith(guests))).filter((line) => line.startsWith('PUT'))).toEqual([
      'PUT /nodes/alder/lxc/101/config onboot=0',
      'PUT /nodes/alder/lxc/101/config onboot=1',
    ])
  })

  test('are waited for, unless they are locked or their node has booted again', async () => {
    const step = await plannedStep(id, 'stopped-0', clusterWith([on(101)]))
    const seen = async (situation: Situation) => (await step.verify(readerFor(situation), null))?.key ?? null
    expect(await seen(clusterWith([on(101)]))).toBe('cluster-shutdown.still-running')
    expect(await seen(clusterWith([on(101, { lock: 'backup' })]))).toBeNull()
    expect(await seen({ ...clusterWith([on(101)]), 'node.uptime': 40 })).toBeNull()
  })

  test.each<[string, Situation, string[]]>([
    ['a shutdown', active({ type: 'vzshutdown' }), ['POST /nodes/alder/lxc/101/status/stop overrule-shutdown=1']],
    [
      'a reboot',
      active({ type: 'vzreboot' }),
      ['DELETE /nodes/alder/tasks/UPID:1', 'POST /nodes/alder/lxc/101/status/stop'],
    ],
    [
      'a task that may not be aborted',
      { ...active({ type: 'vzshutdown' }), may: (_, what) => what !== 'Sys.Modify' },
      [],
    ],
  ])('for which %s already waits get these calls at their timeout', async (_, change, expected) => {
    const calls = await plannedCalls(id, { ...clusterWith([on(101)]), ...change })
    expect(calls.filter((line) => /\/stop\b|^DELETE/.test(line))).toEqual(expected)
  })

  test('that outlast their timeout are waited for only while PVE still works on them, and then named', async () => {
    const situation = clusterWith([on(101), on(102)])
    const step = await plannedStep(id, 'stopped-0', situation)
    const seenAfter = (elapsedSec: number, more: Situation = {}) =>
      readerFor({ ...clusterWith([on(101)]), 'node.uptime': 9000 + elapsedSec, elapsedSec, ...more })
    expect(await step.verify(seenAfter(0), null)).toMatchObject({ params: { names: 'ct101' } })
    expect(await step.verify(seenAfter(181, active({ type: 'stopall', id: '' })), null)).not.toBeNull()
    expect(await step.verify(seenAfter(181), null)).toBeNull()
    expect(await step.remark?.(seenAfter(181), null)).toEqual({
      key: 'cluster-shutdown.left-to-node',
      params: { names: 'ct101' },
    })
  })

  test('that are locked are not waited for, but named', async () => {
    const step = await plannedStep(id, 'stopped-0', clusterWith([on(101, { lock: 'backup' }), on(102)]))
    const seen = readerFor(clusterWith([on(101, { lock: 'backup' })]))
    expect(await step.verify(seen, null)).toBeNull()
    expect(await step.remark?.(seen, null)).toEqual({
      key: 'cluster-shutdown.left-to-node',
      params: { names: 'ct101' },
    })
  })

  test('are not started before a node that has booted has started its own', async () => {
    const step = await plannedStep(id, 'tasks', clusterWith([]))
    const seen = async (starttime: number, uptime: number) =>
      step.verify(
        readerFor({ ...clusterWith([]), 'GET /nodes/{node}/tasks': [{ starttime }], 'node.uptime': uptime }),
        null,
      )
    expect(await seen(now - 9000, 40)).toMatchObject({ key: 'cluster-shutdown.tasks-running' })
    expect(await seen(now + 600, 40)).toBeNull()
    expect(await seen(now - 9000, 9000)).toBeNull()
  })

  test('are only back once the web pages that answered before answer again', async () => {
    const guests = [on(101, { webPage: 'http://a' }), on(102, { webPage: 'http://b' }), on(103)]
    const step = await plannedStep(id, 'web-pages', clusterWith(guests))
    const answering = (...urls: string[]) =>
      readerFor({ 'guestUpdate.pageState': (_, url) => (urls.includes(url) ? 'up' : 'unreachable') })
    expect(await step.verify(answering('http://a'), null)).toMatchObject({ params: { names: 'ct102' } })
    expect(await step.abortReason?.(readerFor(clusterWith(guests)))).toBeNull()
    expect(await step.abortReason?.(readerFor(clusterWith([on(101)])))).toMatchObject({ params: { names: 'ct102' } })
    expect(await step.verify(answering('http://b'), null)).toBeNull()
    expect(await stepsLike(/^web-pages$/, clusterWith([on(103)]))).toBe('')
  })

  test('wait for their storage', async () => {
    const guest = on(101, { config: { rootfs: 'nas:101/disk.raw,size=8G' } })
    const step = await plannedStep(id, 'storage-0', clusterWith([guest]))
    const stopped = clusterWith([{ ...guest, status: 'stopped' }])
    expect(await step.verify(readerFor({ ...stopped, nas: null }), null)).toMatchObject({ params: { names: 'nas' } })
    expect(await step.verify(readerFor(stopped), null)).toBeNull()
  })
})

describe('HA', () => {
  const guests = [on(101, { isHa: true })]
  const ha = /^(ha-|arm|disarm|stop-|start-)/
  test.each([
    ['is disarmed first and armed last', {}, 'disarm stop-0-alder start-0-alder arm'],
    ['stops its guests itself on PVE 8', { state: 'fixed' }, 'ha-stopped-101 ha-idle ha-started-101'],
    [
      'does so first if its agents would wait',
      { policy: 'freeze' },
      'ha-stopped-101 ha-idle disarm arm ha-started-101',
    ],
    ['stays disarmed if it was', { state: 'ignore' }, 'stop-0-alder start-0-alder'],
  ] as const)('%s', async (_, setting, expected) => {
    expect(await stepsLike(ha, clusterWith(guests, setting))).toBe(expected)
  })

  test('on PVE 8 leaves Steward’s own guest to its node', async () => {
    const inside = { ...clusterWith(guests, { state: 'fixed' }), self: { vmid: 101, node: 'alder' } }
    expect(await stepsLike(ha, inside)).toBe('ha-ignored-101 ha-idle ha-started-101')
  })
})

describe('nodes', () => {
  const nodes = /^(shutdown|down)-/
  const self = { vmid: 101, node: 'alder' }
  const withCeph: Situation = {
    'safety.cephDaemons': [{ kind: 'mon', id: 'beech', node: 'beech' }],
    'safety.ceph': { osds: [], monitors: [], hosts: [], degraded: 0, noout: false },
  }
  const hurried = 'shutdown-beech shutdown-cedar shutdown-alder down-0'
  test.each<[string, Situation, string]>([
    ['Steward’s node goes last', {}, 'shutdown-beech shutdown-cedar down-0 shutdown-alder down-1'],
    ['monitors go after the others', withCeph, 'shutdown-cedar down-0 shutdown-beech down-1 shutdown-alder down-2'],
    ['none waits while watchdogs run', clusterWith([on(101, { isHa: true })], { state: 'fixed' }), hurried],
    [
      'none waits if Steward’s disk is shared',
      clusterWith([on(101, { config: { rootfs: 'nas:101/disk.raw' } })]),
      hurried,
    ],
    [
      'the only one that Steward reaches goes last',
      { self: { vmid: null, node: null }, at: async () => readerFor({ 'node.uptime': null }) },
      hurried,
    ],
  ])('%s', async (_, change, expected) => {
    expect(await stepsLike(nodes, combine(clusterWith([on(101)]), { self }, change))).toBe(expected)
  })

  test.each([
    ['active+undersized+degraded', 1, undefined],
    ['undersized+degraded+peered', 1, 'ceph.unavailable'],
    ['stale+active+clean', 1, 'ceph.unavailable'],
    ['active+clean', 0, 'ceph.unread'],
  ] as const)(
    'with placement groups that are %s and %i managers, the return waits for: %s',
    async (state, available, key) => {
      const pgmap = { pgs_by_state: [{ state_name: state, count: 16 }] }
      const situation = combine(clusterWith([]), withCeph, {
        'GET /nodes/{node}/ceph/status': { health: { status: 'HEALTH_WARN' }, mgrmap: { available }, pgmap },
      })
      const step = await plannedStep(id, 'ceph', situation)
      expect((await step.verify(readerFor(situation), null))?.key).toBe(key)
    },
  )

  test('are told at their own addresses', async () => {
    expect((await plannedStep(id, 'shutdown-beech', clusterWith([]))).act).toMatchObject({ at: { node: 'beech' } })
  })

  test.each<[string, Situation, boolean]>([
    ['is slow', { 'node.uptime': null }, true],
    ['has lost power', { 'node.uptime': null, ...membersOnline('alder', 'cedar') }, false],
    ['has booted again', { 'node.uptime': 40 }, false],
    ['has booted again, long ago', { 'node.uptime': 20_000, elapsedSec: 30_000 }, false],
    ['has run all along', { 'node.uptime': 39_000, elapsedSec: 30_000 }, true],
  ])('one that %s is still shut down: %s', async (_, change, expected) => {
    const step = await plannedStep(id, 'shutdown-beech', clusterWith([]))
    expect(await step.isNeeded?.(readerFor(combine(clusterWith([]), change)))).toBe(expected)
  })

  test('are waited for until one has booted again', async () => {
    const step = await plannedStep(id, 'off', { ...clusterWith([]), outputs: { name: 'told' } })
    const withUptime = (uptime: number | null) => step.verify(readerFor({ 'node.uptime': uptime }), null)
    expect(await withUptime(9000)).toMatchObject({ key: 'cluster-shutdown.still-up' })
    await expect(withUptime(null)).rejects.toThrow(PveUnreachable)
    expect(await withUptime(40)).toBeNull()
  })
})

test('is not exported as a script, which would send all calls without waiting', async () => {
  const { plan } = await planIn(id, clusterWith([on(101)]))
  expect(exportPlan('shell', { ...plan, input: {}, translate: ({ key }) => key, configs: {} }).text).toBeNull()
})
