import { applyPatch, type GuestRow } from '@steward/contracts'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { diffRows } from './patch.ts'
import { latestTasksAfterFailures, lastFailureActivityByNode } from './tasks.ts'
import type { PveTask } from '@steward/pve-format'
import type { ClusterState } from './cluster-state.ts'
import { clusterStatusRow, guestResource, memberStatusRow, nodeResource, buildTestState } from './testing/builders.ts'

const storage = (name: string, status: string) => ({
  id: `storage/alder/${name}`,
  type: 'storage',
  node: 'alder',
  storage: name,
  status,
})

test('a storage that reports a size of 0 is available, but neither empty nor full', () => {
  const resources = [nodeResource('alder'), { ...storage('rented', 'available'), disk: 0, maxdisk: 0 }]
  const row = buildTestState({ resources }).storages.get('alder/rented')
  expect(row).toMatchObject({ state: 'available', unknown: null, used: null, max: null, free: null })
})

test('a new storage is not reported as dead before the statistics could include it', () => {
  const look = (status: string | null, now: number, before?: ClusterState) => {
    const added = status === null ? [] : [storage('keep', status)]
    const resources = [nodeResource('alder', { uptime: now }), storage('local', 'available'), ...added]
    return buildTestState({ resources, now }, before)
  }
  const reason = (clusterState: ClusterState) => clusterState.storages.get('alder/keep')?.unknown
  const first = look('unknown', 10_010, look(null, 10_000))
  expect(reason(first)).toBe('not-read-yet')
  const next = look('unknown', 10_030, first)
  expect(reason(next)).toBe('not-read-yet')
  expect(reason(look('unknown', 10_040, next))).toBe('read-failed')
  // A storage that was available before, or that existed when Steward started, is reported at once.
  expect(reason(look('unknown', 10_020, look('available', 10_015, first)))).toBe('read-failed')
  expect(reason(look('unknown', 10_000))).toBe('read-failed')
})

test.each([
  ['all storages of a node have just become unknown', ['online'], 'not-read-yet'],
  ['a node’s metrics return before those of its storages', ['unknown', 'online'], 'not-read-yet'],
  ['they stay unknown', ['online', 'online', 'online', 'online', 'online'], 'read-failed'],
])('if %s (%j), they are %s', (_, nodeStates, reason) => {
  let state = buildTestState({ now: 10_000, resources: [nodeResource('alder'), storage('local', 'available')] })
  for (const [index, status] of nodeStates.entries()) {
    const now = 10_010 + index * 10
    const resources = [nodeResource('alder', { status, uptime: now }), storage('local', 'unknown')]
    state = buildTestState({ now, resources }, state)
  }
  expect(state.storages.get('alder/local')?.unknown).toBe(reason)
})

describe('guests', () => {
  test('on a lost node are unknown although PVE still calls them running', () => {
    const clusterState = buildTestState({
      resources: [nodeResource('alder', { status: 'offline' }), guestResource(100)],
      status: [clusterStatusRow, memberStatusRow('alder', 0)],
    })
    expect(clusterState.guests.get('100')).toMatchObject({
      state: 'unknown',
      rawState: 'running',
      unknown: 'node-offline',
      cpu: null,
    })
  })

  test('keep the name that PVE forgets after five minutes', () => {
    const before = buildTestState({ resources: [nodeResource('alder'), guestResource(100)] })
    const after = buildTestState(
      {
        now: 10_400,
        resources: [
          nodeResource('alder', { status: 'unknown' }),
          { id: 'qemu/100', type: 'qemu', vmid: 100, node: 'alder', status: 'unknown' },
        ],
      },
      before,
    )
    expect(after.guests.get('100')).toMatchObject({
      name: 'guest-100',
      state: 'unknown',
      unknown: 'statistics-stalled',
      memoryMax: 4e9,
    })
  })

  test('have rates based on their own uptime, so that a repeated reading changes nothing', () => {
    const first = buildTestState({ resources: [nodeResource('alder'), guestResource(100, { uptime: 100, netin: 0 })] })
    const second = buildTestState(
      {
        now: 10_010,
        resources: [nodeResource('alder', { uptime: 5010 }), guestResource(100, { uptime: 110, netin: 20_000 })],
      },
      first,
    )
    expect(second.guests.get('100')?.netIn).toBe(2000)
    const repeated = buildTestState(
      {
        now: 10_015,
        resources: [nodeResource('alder', { uptime: 5010 }), guestResource(100, { uptime: 110, netin: 20_000 })],
      },
      second,
    )
    expect(diffRows(second.guests, repeated.guests)).toBeNull()
  })

  test('with a configured address stay the same rows while nothing changes', () => {
    const look = (address: string, before?: ClusterState) =>
      buildTestState(
        {
          resources: [nodeResource('alder'), guestResource(100)],
          guestConfigs: new Map([
            ['100', { startsAtBoot: true, addresses: [{ text: address, toldAt: null }], readAt: 10_000 }],
          ]),
        },
        before,
      )
    const first = look('10.0.0.5')
    expect(first.guests.get('100')?.address).toEqual({ text: '10.0.0.5', toldAt: null })
    expect(look('10.0.0.5', first).guests).toBe(first.guests)
    expect(diffRows(first.guests, look('10.0.0.6', first).guests)?.changed).toEqual([
      { id: '100', address: { text: '10.0.0.6', toldAt: null }, addresses: [{ text: '10.0.0.6', toldAt: null }] },
    ])
  })

  test('show the low usage of a small container, and nothing if PVE could not read it', () => {
    const small = { id: 'lxc/201', type: 'lxc', maxmem: 134_217_728, maxdisk: 1_020_702_720 }
    const look = (mem: number, disk: number, before?: ClusterState) =>
      buildTestState(
        { resources: [nodeResource('alder'), guestResource(201, { ...small, mem, disk })] },
        before,
      ).guests.get('201')
    expect(look(245_760, 2_498_560)).toMatchObject({ memory: 250_000, diskUsed: 2_500_000 })
    expect(look(0, 0)).toMatchObject({ memory: null, diskUsed: null })
    // A larger value still moves in steps of half a percent.
    const first = buildTestState({
      resources: [nodeResource('alder'), guestResource(201, { ...small, mem: 60e6, disk: 400e6 })],
    })
    expect(look(60.5e6, 402e6, first)).toMatchObject(first.guests.get('201') ?? {})
  })

  test('keep their start time while they are running, and get a new one after a restart', () => {
    const first = buildTestState({ resources: [nodeResource('alder'), guestResource(100, { uptime: 100 })] })
    expect(first.guests.get('100')?.startedAt).toBe(9900)
    const later = buildTestState(
      { now: 10_030, resources: [nodeResource('alder', { uptime: 5030 }), guestResource(100, { uptime: 122 })] },
      first,
    )
    expect(later.guests.get('100')?.startedAt).toBe(9900)
    const restarted = buildTestState(
      { now: 10_060, resources: [nodeResource('alder', { uptime: 5060 }), guestResource(100, { uptime: 3 })] },
      later,
    )
    expect(restarted.guests.get('100')?.startedAt).toBe(10_057)
  })

  test('do not count as restarted if their uptime was missing for a while', () => {
    const look = (now: number, uptime: number, before?: ClusterState) =>
      buildTestState(
        { now, resources: [nodeResource('alder', { uptime: now - 5000 }), guestResource(100, { uptime })] },
        before,
      )
    const first = look(10_000, 100)
    const silent = look(10_040, 0, first)
    expect(silent.guests.get('100')?.startedAt).toBeNull()
    // The first value after a silence may be outdated.
    expect(look(10_200, 100, silent).guests.get('100')?.startedAt).toBe(9900)
    expect(look(10_200, 295, silent).guests.get('100')?.startedAt).toBe(9900)
    expect(look(10_200, 20, silent).guests.get('100')?.startedAt).toBe(10_180)
  })

  test('are only off on purpose for a reason that was read', () => {
    const resources = [
      nodeResource('alder'),
      guestResource(100, { status: 'stopped', uptime: 0 }),
      guestResource(101, { status: 'stopped', uptime: 0, template: 1 }),
      guestResource(102, { status: 'stopped', uptime: 0 }),
    ]
    const stop: PveTask = {
      upid: 'UPID:x',
      node: 'alder',
      type: 'qmstop',
      id: '102',
      user: 'lena@pam',
      starttime: 1,
      endtime: 2,
      status: 'OK',
    }
    const blind = buildTestState({ resources, tasks: [stop] })
    expect([...blind.guests.values()].map((row) => row.offOnPurpose)).toEqual([null, 'template', 'stopped-by-person'])
    // Rolling back to a snapshot without RAM does not start the guest.
    const rollback = { ...stop, upid: 'UPID:y', type: 'qmrollback', starttime: 3, endtime: 4 }
    expect(buildTestState({ resources, tasks: [stop, rollback] }, blind).guests.get('102')?.offOnPurpose).toBe(
      'stopped-by-person',
    )
    const created = { ...rollback, type: 'qmcreate' }
    expect(buildTestState({ resources, tasks: [stop, created] }, blind).guests.get('102')?.offOnPurpose).toBeNull()
    const swept = buildTestState(
      { resources, guestConfigs: new Map([['100', { startsAtBoot: false, addresses: [], readAt: 1 }]]) },
      blind,
    )
    expect(swept.guests.get('100')?.offOnPurpose).toBe('not-started-at-boot')
    // A user tried to start the guest.
    const start = { ...stop, upid: 'UPID:z', id: '100', type: 'qmstart', status: "bridge 'vmbr9' does not exist" }
    const guestConfigs = new Map([['100', { startsAtBoot: false, addresses: [], readAt: 1 }]])
    expect(
      buildTestState({ resources, guestConfigs, tasks: [start] }, swept).guests.get('100')?.offOnPurpose,
    ).toBeNull()
    const underHa = resources.map((row) => ({ ...row, hastate: 'started' }))
    expect(buildTestState({ resources: underHa, guestConfigs }, swept).guests.get('100')?.offOnPurpose).toBeNull()
  })

  test('are off while their process only exists for a backup', () => {
    const resources = [nodeResource('alder'), guestResource(100, { status: 'prelaunch', lock: 'backup' })]
    expect(buildTestState({ resources }).guests.get('100')).toMatchObject({
      state: 'stopped',
      lock: 'backup',
      memory: null,
      startedAt: null,
    })
  })

  test('pass an unknown state of PVE on', () => {
    expect(
      buildTestState({ resources: [nodeResource('alder'), guestResource(100, { status: 'save-vm' })] }).guests.get(
        '100',
      ),
    ).toMatchObject({
      state: 'other',
      rawState: 'save-vm',
    })
  })
})

test('a running task of an offline node is unconfirmed', () => {
  const task: PveTask = { upid: 'UPID:y', node: 'alder', type: 'qmshutdown', id: '100', user: 'root@pam', starttime: 1 }
  const clusterState = buildTestState({
    resources: [nodeResource('alder', { status: 'offline' })],
    status: [clusterStatusRow, memberStatusRow('alder', 0)],
    tasks: [task],
  })
  expect(clusterState.tasks.get('UPID:y')).toMatchObject({ state: 'running', unconfirmed: true })
})

test('failures of the last day are kept when newer tasks push them out of the list, together with later successes', () => {
  const task = (type: string, starttime: number, status: string): PveTask => ({
    upid: `UPID:alder:${type}:${starttime}`,
    node: 'alder',
    type,
    id: '100',
    user: 'a@pve',
    starttime,
    endtime: starttime + 1,
    status,
  })
  const failed = [task('qmstart', 100, 'start failed')]
  const since = [
    task('qmstop', 300, 'OK'),
    task('qmstart', 200, 'OK'),
    ...failed,
    { ...task('vzdump', 250, 'OK'), id: '7' },
  ]
  const after = latestTasksAfterFailures(failed, since)
  expect(after.map(({ starttime }) => starttime)).toEqual([300, 200])
  const resources = [nodeResource('alder'), guestResource(100, { status: 'stopped', uptime: 0 })]
  const stopped = buildTestState({ resources, tasks: [task('qmstop', 300, 'OK')] })
  const failures = new Map([['alder', [...failed, ...after]]])
  const later = buildTestState({ resources, tasks: [], failures }, stopped)
  expect([...later.tasks.values()].map(({ state }) => state)).toEqual(['failed', 'ok', 'ok'])
  expect(later.guests.get('100')?.offOnPurpose).toBe('stopped-by-person')
  expect(lastFailureActivityByNode(later.tasks.values())).toEqual(new Map([['alder', 301]]))
  // The tasks of a removed node are removed too.
  expect(buildTestState({ tasks: [], failures: new Map([['gone', failed]]) }, later).tasks.size).toBe(0)
})

test('patches lead from any state of the lists to any other', async () => {
  const world = fc.uniqueArray(
    fc.record({
      vmid: fc.integer({ min: 100, max: 130 }),
      status: fc.constantFrom('running', 'stopped', 'paused'),
      cpu: fc.double({ min: 0, max: 1, noNaN: true }),
      tags: fc.constantFrom(undefined, 'a', 'a;b'),
    }),
    { selector: (raw) => raw.vmid },
  )
  await fc.assert(
    fc.property(world, world, (first, two) => {
      const rows = (raws: typeof first) =>
        buildTestState({ resources: [nodeResource('alder'), ...raws.map((raw) => guestResource(raw.vmid, raw))] })
          .guests
      const before = rows(first)
      const after = rows(two)
      const diff = diffRows(before, after)
      const patched = diff
        ? applyPatch<GuestRow>({ version: 1, rows: [...before.values()] }, { from: 1, version: 2, readAt: 1, ...diff })
        : [...before.values()]
      const byId = (list: readonly GuestRow[] | null) => list?.toSorted((a, b) => a.vmid - b.vmid)
      expect(byId(patched)).toEqual(byId([...after.values()]))
    }),
  )
})

test('a patch for another version is refused', () => {
  expect(
    applyPatch({ version: 3, rows: [] }, { from: 1, version: 4, readAt: 1, added: [], changed: [], removed: [] }),
  ).toBeNull()
})

test('a load that is no longer reported is unknown, while constant values are kept', () => {
  const readings = {
    uptime: 5000,
    loadavg: [1.5],
    pveversion: 'pve-manager/9.2.11/14a22df3',
    swap: { used: 5, total: 10, free: 5 },
  }
  const details = new Map([['alder', readings]])
  const first = buildTestState({ resources: [nodeResource('alder')], nodeDetails: details })
  expect(first.nodes.get('alder')?.load).toBeCloseTo(1.5)
  const next = buildTestState({ now: 10_100, resources: [nodeResource('alder', { uptime: 5100 })] }, first)
  expect(next.nodes.get('alder')).toMatchObject({ load: null, swapUsed: null, version: '9.2.11', swapMax: 10 })
})

describe('a guest that is off in the first reading after a gap', () => {
  const guestConfigs = new Map([['100', { startsAtBoot: false, addresses: [], readAt: 0 }]])
  const before = buildTestState({
    resources: [nodeResource('alder'), guestResource(100, { uptime: 4000 })],
    guestConfigs,
  })
  const after = (uptime: number) => {
    const resources = [nodeResource('alder', { uptime }), guestResource(100, { status: 'stopped', uptime: 0 })]
    return buildTestState({ now: 10_200, resources, guestConfigs }, before)
  }

  test('was lost with its node if that has booted meanwhile', () => {
    expect(after(40).guests.get('100')).toMatchObject({ lostWithNode: true, offOnPurpose: null })
  })

  test('has turned itself off if its node kept running', () => {
    expect(after(5200).guests.get('100')).toMatchObject({ lostWithNode: false, offOnPurpose: 'not-started-at-boot' })
  })
})

test('a task of an offline node is still unconfirmed in the first reading after its boot', () => {
  const task: PveTask = { upid: 'UPID:y', node: 'alder', type: 'qmshutdown', id: '100', user: 'root@pam', starttime: 1 }
  const read = (online: 0 | 1, before?: ClusterState) => {
    const node = nodeResource('alder', online ? { uptime: 5 } : { status: 'offline' })
    const status = [clusterStatusRow, memberStatusRow('alder', online)]
    return buildTestState({ resources: [node], status, tasks: [task] }, before)
  }
  const back = read(1, read(0))
  expect(back.nodes.get('alder')?.state).toBe('online')
  expect(back.tasks.get('UPID:y')?.unconfirmed).toBe(true)
})
