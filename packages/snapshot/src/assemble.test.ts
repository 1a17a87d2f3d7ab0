import { applyPatch, type GuestRow } from '@steward/contracts'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { assemble, emptyPicture, type Readings } from './assemble.ts'
import { diffRows } from './patch.ts'
import { afterFailures, lastTroubles } from './tasks.ts'
import type { PveResource, PveTask } from '@steward/pve-format'
import type { Picture } from './picture.ts'

const guest = (vmid: number, values: Partial<PveResource> = {}): PveResource => ({
  id: `qemu/${vmid}`,
  type: 'qemu',
  vmid,
  node: 'alder',
  name: `guest-${vmid}`,
  status: 'running',
  uptime: 100,
  cpu: 0.03,
  maxcpu: 2,
  mem: 1e9,
  maxmem: 4e9,
  netin: 0,
  netout: 0,
  diskread: 0,
  diskwrite: 0,
  template: 0,
  ...values,
})
const node = (name: string, values: Partial<PveResource> = {}): PveResource => ({
  id: `node/${name}`,
  type: 'node',
  node: name,
  status: 'online',
  uptime: 5000,
  cpu: 0.1,
  maxcpu: 8,
  mem: 8e9,
  maxmem: 32e9,
  disk: 1e10,
  maxdisk: 1e11,
  ...values,
})
const member = (name: string, online: 0 | 1) => ({ type: 'node', name, online, nodeid: 1, ip: '10.0.0.1' })
const cluster = { type: 'cluster', name: 'lab', quorate: 1 }

const readings = (values: Partial<Readings>): Readings => ({
  now: 10_000,
  resources: [],
  status: [cluster, member('alder', 1)],
  tasks: [],
  ha: null,
  configNodes: null,
  qdevice: null,
  answers: [],
  nodeDetails: new Map(),
  guestConfigs: new Map(),
  agentAddresses: new Map(),
  ...values,
})
const read = (values: Partial<Readings>, before: Picture = emptyPicture) => assemble(readings(values), before)

test('a new storage is not reported as dead before the statistics could include it', () => {
  const storage = (name: string, status: string) => ({
    id: `storage/alder/${name}`,
    type: 'storage',
    node: 'alder',
    storage: name,
    status,
  })
  const look = (status: string | null, now: number, before?: Picture) => {
    const added = status === null ? [] : [storage('keep', status)]
    const resources = [node('alder', { uptime: now }), storage('local', 'available'), ...added]
    return read({ resources, now }, before)
  }
  const reason = (picture: Picture) => picture.storages.get('alder/keep')?.unknown
  const first = look('unknown', 10_010, look(null, 10_000))
  expect(reason(first)).toBe('not-read-yet')
  const next = look('unknown', 10_030, first)
  expect(reason(next)).toBe('not-read-yet')
  expect(reason(look('unknown', 10_040, next))).toBe('read-failed')
  // A storage that was available before, or that existed when Steward started, is reported at once.
  expect(reason(look('unknown', 10_020, look('available', 10_015, first)))).toBe('read-failed')
  expect(reason(look('unknown', 10_000))).toBe('read-failed')
})

describe('guests', () => {
  test('on a lost node are unknown although PVE still calls them running', () => {
    const picture = read({
      resources: [node('alder', { status: 'offline' }), guest(100)],
      status: [cluster, member('alder', 0)],
    })
    expect(picture.guests.get('100')).toMatchObject({
      state: 'unknown',
      rawState: 'running',
      unknown: 'node-offline',
      cpu: null,
    })
  })

  test('keep the name that PVE forgets after five minutes', () => {
    const before = read({ resources: [node('alder'), guest(100)] })
    const after = read(
      {
        now: 10_400,
        resources: [
          node('alder', { status: 'unknown' }),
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
    const first = read({ resources: [node('alder'), guest(100, { uptime: 100, netin: 0 })] })
    const second = read(
      { now: 10_010, resources: [node('alder', { uptime: 5010 }), guest(100, { uptime: 110, netin: 20_000 })] },
      first,
    )
    expect(second.guests.get('100')?.netIn).toBe(2000)
    const repeated = read(
      { now: 10_015, resources: [node('alder', { uptime: 5010 }), guest(100, { uptime: 110, netin: 20_000 })] },
      second,
    )
    expect(diffRows(second.guests, repeated.guests)).toBeNull()
  })

  test('with a configured address stay the same rows while nothing changes', () => {
    const look = (address: string, before?: Picture) =>
      read(
        {
          resources: [node('alder'), guest(100)],
          guestConfigs: new Map([['100', { startsAtBoot: true, address, readAt: 10_000 }]]),
        },
        before,
      )
    const first = look('10.0.0.5')
    expect(first.guests.get('100')?.address).toEqual({ text: '10.0.0.5', toldAt: null })
    expect(look('10.0.0.5', first).guests).toBe(first.guests)
    expect(diffRows(first.guests, look('10.0.0.6', first).guests)?.changed).toEqual([
      { id: '100', address: { text: '10.0.0.6', toldAt: null } },
    ])
  })

  test('show the low usage of a small container, and nothing if PVE could not read it', () => {
    const small = { id: 'lxc/201', type: 'lxc', maxmem: 134_217_728, maxdisk: 1_020_702_720 }
    const look = (mem: number, disk: number, before?: Picture) =>
      read({ resources: [node('alder'), guest(201, { ...small, mem, disk })] }, before).guests.get('201')
    expect(look(245_760, 2_498_560)).toMatchObject({ memory: 250_000, diskUsed: 2_500_000 })
    expect(look(0, 0)).toMatchObject({ memory: null, diskUsed: null })
    // A larger value still moves in steps of half a percent.
    const first = read({ resources: [node('alder'), guest(201, { ...small, mem: 60e6, disk: 400e6 })] })
    expect(look(60.5e6, 402e6, first)).toMatchObject(first.guests.get('201') ?? {})
  })

  test('keep their start time while they are running, and get a new one after a restart', () => {
    const first = read({ resources: [node('alder'), guest(100, { uptime: 100 })] })
    expect(first.guests.get('100')?.startedAt).toBe(9900)
    const later = read(
      { now: 10_030, resources: [node('alder', { uptime: 5030 }), guest(100, { uptime: 122 })] },
      first,
    )
    expect(later.guests.get('100')?.startedAt).toBe(9900)
    const restarted = read(
      { now: 10_060, resources: [node('alder', { uptime: 5060 }), guest(100, { uptime: 3 })] },
      later,
    )
    expect(restarted.guests.get('100')?.startedAt).toBe(10_057)
  })

  test('do not count as restarted if their uptime was missing for a while', () => {
    const look = (now: number, uptime: number, before?: Picture) =>
      read({ now, resources: [node('alder', { uptime: now - 5000 }), guest(100, { uptime })] }, before)
    const first = look(10_000, 100)
    const silent = look(10_040, 0, first)
    expect(silent.guests.get('100')?.startedAt).toBeNull()
    // The first value after it may be outdated.
    expect(look(10_200, 100, silent).guests.get('100')?.startedAt).toBe(9900)
    expect(look(10_200, 295, silent).guests.get('100')?.startedAt).toBe(9900)
    expect(look(10_200, 20, silent).guests.get('100')?.startedAt).toBe(10_180)
  })

  test('are only off on purpose for a reason that was read', () => {
    const resources = [
      node('alder'),
      guest(100, { status: 'stopped', uptime: 0 }),
      guest(101, { status: 'stopped', uptime: 0, template: 1 }),
      guest(102, { status: 'stopped', uptime: 0 }),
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
    const blind = read({ resources, tasks: [stop] })
    expect([...blind.guests.values()].map((row) => row.offOnPurpose)).toEqual([null, 'template', 'stopped-by-person'])
    // A rollback without memory does not start it.
    const rollback = { ...stop, upid: 'UPID:y', type: 'qmrollback', starttime: 3, endtime: 4 }
    expect(read({ resources, tasks: [stop, rollback] }, blind).guests.get('102')?.offOnPurpose).toBe(
      'stopped-by-person',
    )
    const created = { ...rollback, type: 'qmcreate' }
    expect(read({ resources, tasks: [stop, created] }, blind).guests.get('102')?.offOnPurpose).toBeNull()
    const swept = read(
      { resources, guestConfigs: new Map([['100', { startsAtBoot: false, address: null, readAt: 1 }]]) },
      blind,
    )
    expect(swept.guests.get('100')?.offOnPurpose).toBe('not-started-at-boot')
    // A person wanted it to run.
    const start = { ...stop, upid: 'UPID:z', id: '100', type: 'qmstart', status: "bridge 'vmbr9' does not exist" }
    const guestConfigs = new Map([['100', { startsAtBoot: false, address: null, readAt: 1 }]])
    expect(read({ resources, guestConfigs, tasks: [start] }, swept).guests.get('100')?.offOnPurpose).toBeNull()
  })

  test('are off while their process only exists for a backup', () => {
    const resources = [node('alder'), guest(100, { status: 'prelaunch', lock: 'backup' })]
    expect(read({ resources }).guests.get('100')).toMatchObject({
      state: 'stopped',
      lock: 'backup',
      memory: null,
      startedAt: null,
    })
  })

  test('pass an unknown state of PVE on', () => {
    expect(read({ resources: [node('alder'), guest(100, { status: 'save-vm' })] }).guests.get('100')).toMatchObject({
      state: 'other',
      rawState: 'save-vm',
    })
  })
})

describe('nodes', () => {
  test('whose usage data does not change are stalled, with everything on them', () => {
    const first = read({ resources: [node('alder'), guest(100)] })
    const later = read({ now: 10_060, resources: [node('alder'), guest(100)] }, first)
    expect(later.nodes.get('alder')).toMatchObject({
      state: 'online',
      unknown: 'statistics-stalled',
      stalledSince: 10_000,
    })
    expect(later.guests.get('100')).toMatchObject({ state: 'running', unknown: 'statistics-stalled' })
  })

  test('that only guests still refer to are ghosts', () => {
    const picture = read({
      resources: [node('alder'), guest(100, { node: 'cedar', status: 'unknown', name: undefined })],
    })
    expect(picture.nodes.get('cedar')).toMatchObject({ ghost: true, state: 'offline' })
    expect(picture.guests.get('100')?.unknown).toBe('node-offline')
  })

  test('have a state but no usage data without permissions', () => {
    const picture = read({
      resources: [{ id: 'node/alder', type: 'node', node: 'alder', status: 'online' }],
      status: null,
    })
    expect(picture.nodes.get('alder')).toMatchObject({ state: 'online', unknown: 'no-right', cpu: null })
  })
})

describe('a node that has lost the others and answers Steward', () => {
  const split = [cluster, member('alder', 1), member('birch', 0)]
  const own = (values: Partial<PveResource> = {}) => [
    {
      node: 'birch',
      status: [{ ...cluster, quorate: 0 }, member('alder', 0), member('birch', 1)],
      ha: null,
      resources: [
        node('alder', { status: 'offline' }),
        node('birch', { uptime: 5200, ...values }),
        onBirch({ uptime: 320 }),
      ],
      readAt: 10_200,
      notAsked: null,
    },
  ]
  const onBirch = (values: Partial<PveResource> = {}) => guest(100, { node: 'birch', ...values })
  const before = read({
    status: [cluster, member('alder', 1), member('birch', 1)],
    resources: [node('alder'), node('birch'), onBirch()],
  })
  const stale = [node('alder', { uptime: 5200 }), node('birch', { status: 'offline' }), onBirch()]
  const lost = read({ now: 10_195, status: split, resources: stale }, before)
  const cutOff = read({ now: 10_200, status: split, resources: stale, answers: own() }, lost)

  test('reports its own state and guests', () => {
    expect(lost.guests.get('100')?.unknown).toBe('node-offline')
    expect(cutOff.nodes.get('birch')).toMatchObject({ state: 'cut-off', unknown: null, cpu: 0.1 })
    expect(cutOff.guests.get('100')).toMatchObject({ state: 'running', unknown: null, startedAt: 9880 })
  })

  test('is not the one that is cut off if it has quorum', () => {
    const answers = own().map((answer) => ({ ...answer, status: [cluster, member('alder', 0), member('birch', 1)] }))
    const alone = [{ ...cluster, quorate: 0 }, member('alder', 1), member('birch', 0)]
    const main = { node: 'alder', status: alone, ha: null, readAt: 10_200, notAsked: null }
    const picture = read({ now: 10_202, status: alone, resources: stale, answers: [main, ...answers] }, lost)
    expect([...picture.nodes.values()].map(({ name, state }) => [name, state])).toEqual([
      ['alder', 'cut-off'],
      ['birch', 'online'],
    ])
    const next = read({ now: 10_205, status: alone, resources: stale, answers: [main, ...answers] }, picture)
    expect(next.nodes.get('birch')?.state).toBe('online')
    expect(picture.guests.get('100')).toMatchObject({ state: 'running', unknown: null })
  })

  test('has reported nothing about its storages before its first usage data', () => {
    const local = { id: 'storage/birch/local', type: 'storage', node: 'birch', storage: 'local', status: 'unknown' }
    const answers = own({ uptime: undefined }).map((answer) => ({ ...answer, resources: [...answer.resources, local] }))
    const blank = { ...before, memory: { ...before.memory, nodes: new Map() } }
    const picture = read({ now: 10_200, status: split, resources: stale, answers }, blank)
    expect(picture.storages.get('birch/local')?.unknown).toBe('starting')
  })

  test('is ignored for a guest that was recovered on another node', () => {
    const recovered = [node('alder'), node('birch', { status: 'offline' }), guest(100, { uptime: 5 })]
    const picture = read({ now: 10_260, status: split, resources: recovered, answers: own() }, cutOff)
    expect(picture.guests.get('100')).toMatchObject({ node: 'alder', state: 'running' })
  })

  test('is not starting when it sees the others again', () => {
    const whole = [cluster, member('alder', 1), member('birch', 1)]
    const healed = read(
      { now: 10_210, status: whole, resources: [node('alder'), node('birch', { uptime: 5200 }), onBirch()] },
      cutOff,
    )
    expect(healed.nodes.get('birch')).toMatchObject({ state: 'online', unknown: null })
    const next = read(
      { now: 10_215, status: whole, resources: [node('alder'), node('birch', { uptime: 5200 }), onBirch()] },
      healed,
    )
    expect(next.nodes.get('birch')?.unknown).toBeNull()
  })
})

test('a guest is not lost if its node is on but cannot report its state', () => {
  const whole = [cluster, member('alder', 1), member('birch', 1)]
  const split = [cluster, member('alder', 1), member('birch', 0)]
  const onBirch = guest(100, { node: 'birch' })
  const before = read({ status: whole, resources: [node('alder'), node('birch'), onBirch] })
  const look = (notAsked: 'no-file-system' | 'offline', now: number, last: Picture) => {
    const answers = [{ node: 'birch', status: null, ha: null, readAt: null, askedAt: now, notAsked }]
    const resources = [node('alder'), node('birch', { status: 'offline' }), { ...onBirch, status: 'unknown' }]
    return read({ now, status: split, resources, answers }, last)
  }
  const mute = look('no-file-system', 10_010, before)
  expect(mute.nodes.get('birch')).toMatchObject({ state: 'offline', unknown: 'node-silent' })
  // Its last state is kept, even after PVE has forgotten it.
  const lastSeen = { state: 'unknown', rawState: 'running' }
  expect(mute.guests.get('100')).toMatchObject({ ...lastSeen, unknown: 'node-silent', lostWithNode: false })
  // It was on all the time, so it is not starting when the others see it again.
  const healed = read({ now: 10_015, status: whole, resources: [node('alder'), node('birch'), onBirch] }, mute)
  expect(healed.guests.get('100')).toMatchObject({ state: 'running', unknown: null })
  const off = look('offline', 10_020, mute)
  const booted = look('no-file-system', 10_025, off)
  const back = read({ now: 10_030, status: whole, resources: [node('alder'), node('birch'), onBirch] }, booted)
  expect(back.nodes.get('birch')?.unknown).toBe('starting')
  expect(off.guests.get('100')).toMatchObject({ ...lastSeen, unknown: 'node-offline', lostWithNode: true })
  // While the node boots, its services do not respond either: the guest counts as lost until it is running.
  const stopped = read(
    { now: 10_090, status: whole, resources: [node('alder'), node('birch'), { ...onBirch, status: 'stopped' }] },
    back,
  )
  for (const { guests } of [booted, back, stopped]) expect(guests.get('100')?.lostWithNode).toBe(true)
})

test('a node that has just joined is starting, not offline', () => {
  const two = [cluster, member('alder', 1)]
  const before = read({ now: 10_000, status: two, resources: [node('alder')] })
  const status = [cluster, member('alder', 1), member('birch', 0)]
  const resources = [node('alder'), node('birch', { status: 'offline' })]
  const joining = read({ now: 10_005, status, resources }, before)
  expect(joining.nodes.get('birch')).toMatchObject({ state: 'unknown', unknown: 'starting' })
  const still = read({ now: 10_010, status, resources }, joining)
  expect(still.nodes.get('birch')?.unknown).toBe('starting')
  const inVain = read({ now: 10_200, status, resources }, still)
  expect(inVain.nodes.get('birch')?.state).toBe('offline')
  const there = [cluster, member('alder', 1), member('birch', 1)]
  const joined = read({ now: 10_015, status: there, resources: [node('alder'), node('birch')] }, still)
  expect(joined.nodes.get('birch')?.state).toBe('online')
})

test('a guest that was off on purpose when its node failed does not count as lost', () => {
  const there = [cluster, member('alder', 1), member('birch', 1)]
  const off = guest(100, { node: 'birch', status: 'stopped', uptime: 0 })
  const guestConfigs = new Map([['100', { startsAtBoot: false, address: null, readAt: 1 }]])
  const before = read({ status: there, resources: [node('alder'), node('birch'), off], guestConfigs })
  const status = [cluster, member('alder', 1), member('birch', 0)]
  const resources = [node('alder'), node('birch', { status: 'offline' }), { ...off, status: 'unknown' }]
  const lost = read({ now: 10_195, status, resources, guestConfigs }, before)
  const later = read({ now: 10_200, status, resources, guestConfigs }, lost)
  expect(later.guests.get('100')).toMatchObject({ state: 'unknown', offOnPurpose: 'not-started-at-boot' })
})

test('the expected votes only count as lowered after two readings', () => {
  const answers = (readAt: number, quorate = 1) => [
    {
      node: 'alder',
      status: [{ ...cluster, quorate }, member('alder', 1), member('birch', 0)],
      ha: null,
      readAt,
      notAsked: null,
    },
  ]
  const first = read({ answers: answers(10_000) })
  expect(first.quorum).toMatchObject({ expectedLowered: false, present: null, mayFail: null })
  const same = read({ answers: answers(10_000) }, first)
  expect(same.quorum.expectedLowered).toBe(false)
  const second = read({ answers: answers(10_005) }, same)
  expect(second.quorum).toMatchObject({ expectedLowered: true, present: 1, needed: 1 })
  expect(read({ answers: answers(10_005, 0) }, first).quorum).toMatchObject({ state: 'lost', expectedLowered: false })
})

test('a running task of an offline node is unconfirmed', () => {
  const task: PveTask = { upid: 'UPID:y', node: 'alder', type: 'qmshutdown', id: '100', user: 'root@pam', starttime: 1 }
  const picture = read({
    resources: [node('alder', { status: 'offline' })],
    status: [cluster, member('alder', 0)],
    tasks: [task],
  })
  expect(picture.tasks.get('UPID:y')).toMatchObject({ state: 'running', unconfirmed: true })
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
  const after = afterFailures(failed, since)
  expect(after.map(({ starttime }) => starttime)).toEqual([300, 200])
  const resources = [node('alder'), guest(100, { status: 'stopped', uptime: 0 })]
  const stopped = read({ resources, tasks: [task('qmstop', 300, 'OK')] })
  const failures = new Map([['alder', [...failed, ...after]]])
  const later = read({ resources, tasks: [], failures }, stopped)
  expect([...later.tasks.values()].map(({ state }) => state)).toEqual(['failed', 'ok', 'ok'])
  expect(later.guests.get('100')?.offOnPurpose).toBe('stopped-by-person')
  expect(lastTroubles(later.tasks.values())).toEqual(new Map([['alder', 301]]))
  // The tasks of a removed node are removed too.
  expect(read({ tasks: [], failures: new Map([['gone', failed]]) }, later).tasks.size).toBe(0)
})

test('patches lead from any state of the lists to any other', () => {
  const world = fc.uniqueArray(
    fc.record({
      vmid: fc.integer({ min: 100, max: 130 }),
      status: fc.constantFrom('running', 'stopped', 'paused'),
      cpu: fc.double({ min: 0, max: 1, noNaN: true }),
      tags: fc.constantFrom(undefined, 'a', 'a;b'),
    }),
    { selector: (raw) => raw.vmid },
  )
  fc.assert(
    fc.property(world, world, (one, two) => {
      const rows = (raws: typeof one) =>
        read({ resources: [node('alder'), ...raws.map((raw) => guest(raw.vmid, raw))] }).guests
      const before = rows(one)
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
  const told = {
    uptime: 5000,
    loadavg: [1.5],
    pveversion: 'pve-manager/9.2.11/14a22df3',
    swap: { used: 5, total: 10, free: 5 },
  }
  const details = new Map([['alder', told]])
  const first = read({ resources: [node('alder')], nodeDetails: details })
  expect(first.nodes.get('alder')?.load).toBeCloseTo(1.5)
  const next = read({ now: 10_100, resources: [node('alder', { uptime: 5100 })] }, first)
  expect(next.nodes.get('alder')).toMatchObject({ load: null, swapUsed: null, version: '9.2.11', swapMax: 10 })
})
