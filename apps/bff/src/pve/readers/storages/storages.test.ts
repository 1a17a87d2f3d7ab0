import { buildClusterState, emptyClusterState } from '@steward/cluster-state'
import { PveError } from '@steward/pve-client'
import type { PveResource, PveTask } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { recordReading } from '../reading-store.ts'
import { emptyReadings } from '../responding-node.ts'
import { emptyRoundResults } from '../round-results.ts'
import { createRequestBudget } from '../scheduler/budget.ts'
import { CallPausedError } from '../scheduler/hang-guard.ts'
import { createRoundSchedule } from '../scheduler/round-schedule.ts'
import { roundContext } from '../testing/round-context.ts'

const brokenPool =
  "activating LV 'fast/fast' failed: Check of pool fast/fast failed (status:64). Manual repair required!"
const node = 'alder'

/** One node whose storage `fast` holds a running VM, a running container and a stopped container. */
async function openNode({ isPaused = false, kind = 'lvmthin' } = {}) {
  const pve = {
    now: 1_000_000,
    isPaused,
    failingProbes: 0,
    probeError: { reason: brokenPool },
    listed: { status: 'available', disk: 10e9 },
    pool: { vg: 'fast', lv: 'fast', lv_state: 'a', metadata_used: 1, metadata_size: 100 },
    stoppedConfig: {},
    tasks: [] as PveTask[],
    sent: [] as string[],
  }
  const nowSec = () => pve.now
  const gathered = emptyRoundResults({ nowSec })
  let clusterState = emptyClusterState
  async function call(name: string) {
    if (pve.isPaused) throw new CallPausedError({ node, about: 'node', at: 0, tries: 1, movedAt: null })
    pve.sent.push(name)
    if (name === 'storageContent' && pve.failingProbes-- > 0)
      throw Object.assign(Object.create(PveError.prototype), pve.probeError)
    return { data: name === 'nodeLvmThin' ? [{ ...pve.pool }] : [] }
  }
  const record = (name: keyof typeof gathered.inputs, id: string, value: unknown) =>
    recordReading<unknown>(gathered.inputs[name], id, { value, readAt: pve.now, call: '' })
  function rebuild() {
    const uptime = pve.now - 900_000
    const resources: PveResource[] = [
      { id: 'node/alder', type: 'node', node, status: 'online', uptime, maxcpu: 4, maxmem: 8 },
      {
        id: 'storage/alder/fast',
        type: 'storage',
        node,
        storage: 'fast',
        plugintype: kind,
        maxdisk: 100e9,
        ...pve.listed,
      },
      { id: 'qemu/100', type: 'qemu', node, vmid: 100, status: 'running', uptime },
      { id: 'lxc/101', type: 'lxc', node, vmid: 101, status: 'running', uptime },
      { id: 'lxc/102', type: 'lxc', node, vmid: 102, status: 'stopped' },
    ]
    record('storageConfig', '*', [
      { storage: 'fast', type: kind, vgname: 'fast', thinpool: 'fast', pool: 'tank/data' },
      { storage: 'disabled' },
    ])
    record('nodeNetwork', node, { interfaces: [{ iface: 'vmbr0' }], changes: null })
    const configs = {
      100: { scsi0: 'fast:a' },
      101: { rootfs: 'fast:b' },
      102: { rootfs: 'fast:c', ...pve.stoppedConfig },
    }
    for (const [id, values] of Object.entries(configs)) record('guestConfigs', id, { values, pending: [] })
    const readings = { ...emptyReadings(gathered), now: pve.now, resources, tasks: pve.tasks }
    gathered.storageChecks.follow(readings)
    clusterState = buildClusterState(readings, clusterState)
  }
  const schedule = createRoundSchedule({
    clock: {
      now: () => pve.now * 1000,
      monotonic: () => pve.now * 1000,
      sleep: () => new Promise((resolve) => setImmediate(resolve)),
    },
    budget: createRequestBudget(600),
    watched: () => false,
    isConnected: () => true,
    mayScan: () => true,
    context: () => roundContext(call, { nowSec, readAt: pve.now, clusterState, gathered }),
    clusterState: () => clusterState,
    onRead() {},
    onMostFailed() {},
  })
  async function pass(seconds: number) {
    pve.sent = []
    for (let passed = 0; passed < seconds; passed += 10) {
      pve.now += 10
      rebuild()
      for (const step of [schedule.quick, schedule.slow, ...schedule.urgent]) await step()
    }
    rebuild()
  }
  await pass(30)
  return {
    pve,
    pass,
    record,
    checks: gathered.storageChecks,
    storage: () => clusterState.storages.get('alder/fast'),
    obstacles: () => [...clusterState.guests.values()].map(({ obstacle }) => obstacle),
  }
}
const unusable = 'storage-unusable'

test('a failed task reveals a dead pool at once, and a probe its repair, while PVE lists it as available', async () => {
  const { pve, pass, storage, obstacles } = await openNode()
  pve.failingProbes = Infinity
  pve.pool.lv_state = '-'
  const times = { starttime: pve.now, endtime: pve.now }
  pve.tasks = [{ upid: 'UPID:1', node, type: 'vzstart', id: '102', user: 'root@pam', status: brokenPool, ...times }]
  await pass(10)
  const since = pve.now
  expect(storage()).toMatchObject({ state: 'unknown', unknown: 'read-failed', fault: { error: brokenPool } })
  expect(obstacles()).toEqual([unusable, unusable, unusable])
  await pass(20)
  expect(storage()?.fault).toMatchObject({ reason: 'pool-inactive', since })
  pve.failingProbes = 0
  await pass(30)
  expect(storage()).toMatchObject({ state: 'available', fault: null })
  expect(obstacles()).toEqual([null, null, 'start-failed'])
})

test.each([
  [1, 'available'],
  [Infinity, 'unknown'],
])('after two quiet minutes, a storage that fails %d probes is %s', async (failing, state) => {
  const { pve, pass, storage } = await openNode()
  pve.failingProbes = failing
  await pass(110)
  expect([pve.sent.filter((name) => name === 'storageContent').length, storage()?.state]).toEqual([2, state])
})

test('a dead storage stays dead if the list of another node still calls it available', async () => {
  const { pve, pass, storage } = await openNode()
  pve.failingProbes = Infinity
  pve.listed.status = 'unknown'
  await pass(60)
  pve.listed.status = 'available'
  await pass(10)
  expect(storage()?.fault?.error).toBe(brokenPool)
  pve.failingProbes = 0
  await pass(30)
  expect(storage()?.fault).toBeNull()
})

test('a storage that PVE lists as dead is asked for the reason once, and returns with the list', async () => {
  const { pve, pass, storage } = await openNode()
  pve.failingProbes = Infinity
  pve.listed.status = 'unknown'
  await pass(400)
  expect([pve.sent.filter((name) => name === 'storageContent').length, storage()?.fault?.error]).toEqual([
    1,
    brokenPool,
  ])
  pve.listed.status = 'available'
  await pass(0)
  expect(storage()?.fault).toBeNull()
})

test('a fault from before a restart stands until the next probe', async () => {
  const { pass, storage, checks } = await openNode()
  checks.restore([{ id: 'alder/fast', fault: { error: brokenPool } } as never])
  await pass(0)
  expect(storage()?.state).toBe('unknown')
  await pass(10)
  expect(storage()?.state).toBe('available')
})

test('a full pool takes down its containers, and is read again as soon as it has been extended', async () => {
  const { pve, pass, storage, obstacles } = await openNode()
  pve.listed.disk = 100e9
  await pass(20)
  expect([storage()?.fault?.reason, ...obstacles()]).toEqual(['data-full', null, unusable, null])
  pve.listed.disk = 74e9
  await pass(20)
  expect([storage()?.fault, pve.sent.includes('nodeLvmThin')]).toEqual([null, true])
})

test('a pool reading that was held back is made when the pause ends, and repeated while the metadata is full', async () => {
  const { pve, pass, storage } = await openNode({ isPaused: true })
  pve.pool.metadata_used = 100
  await pass(300)
  pve.isPaused = false
  await pass(40)
  expect([storage()?.fault?.reason, pve.sent.includes('nodeDisks')]).toEqual(['metadata-full', true])
  pve.pool.metadata_used = 50
  await pass(70)
  expect(storage()?.fault).toBeNull()
})

test.each([
  ['DEGRADED', undefined],
  ['SUSPENDED', 'pool-failed'],
])('a storage on a ZFS pool that is %s has the fault %s', async (health, reason) => {
  const { pass, record, storage } = await openNode({ kind: 'zfspool' })
  record('nodeZfs', node, [{ name: 'tank', health }])
  await pass(0)
  expect(storage()?.fault?.reason).toBe(reason)
})

test.each([
  [{ mp0: 'disabled:d,mp=/d' }, 'storage-gone'],
  [{ mp0: 'hidden:d,mp=/d' }, null],
  [{ unused0: 'disabled:d' }, null],
  [{ net0: 'name=eth0,bridge=vmbr1' }, 'bridge-missing'],
  [{ net0: 'name=eth0,bridge=vnet1' }, null],
])('a stopped guest with %j has the obstacle %s', async (config, obstacle) => {
  const { pve, pass, obstacles } = await openNode()
  pve.stoppedConfig = config
  await pass(0)
  expect(obstacles()[2]).toBe(obstacle)
})

test('a thin pool that is suddenly active and empty has failed, until its metadata shows again', async () => {
  const { pve, pass, storage } = await openNode()
  await pass(60)
  pve.listed.disk = 0
  pve.pool.metadata_used = 0
  await pass(60)
  expect(storage()?.fault?.reason).toBe('pool-failed')
  pve.pool.metadata_used = 50
  await pass(70)
  expect(storage()?.fault).toBeNull()
})

test.each([
  [100, 'inactive'],
  [0, undefined],
])('when pvestatd stops waiting for a storage and %i probes fail, its fault is %s', async (failingProbes, reason) => {
  const { pve, pass, record, storage } = await openNode()
  record('pvestatd', '*', [{ node, runs: true, waitsFor: ['fast'] }])
  pve.failingProbes = failingProbes
  await pass(10)
  expect(storage()?.fault?.reason).toBe(reason)
})

test('a storage whose probe times out still hangs, although pvestatd has gone on', async () => {
  const { pve, pass, record, storage } = await openNode()
  record('pvestatd', '*', [{ node, runs: true, waitsFor: ['fast'] }])
  Object.assign(pve, { failingProbes: 100, probeError: { kind: 'timeout', reason: 'no answer' } })
  await pass(10)
  expect(storage()?.fault?.reason).toBe('hangs')
})
