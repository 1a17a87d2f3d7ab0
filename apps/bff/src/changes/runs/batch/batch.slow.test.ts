import { afterAll, beforeAll, expect, test } from 'vitest'
import { finishWork } from '../../../testing/idle.ts'
import { advanceOneTick } from '../../../testing/time.ts'
import { openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

/** Many simultaneous runs on 32 nodes, counted where the requests arrive. */
const speed = 150
const nodes = 32
/** More guests on each node than may start at once. */
const bulk = nodes * 5
/** Three times as many as the runs whose tasks are polled one by one. */
const single = 48
const vmids = Array.from({ length: bulk }, (_, index) => 1000 + index)

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('large', speed, ['--guests', String(vmids.length)])
})
afterAll(() => world.end())

type Task = { upid: string; type: string; node: string; endtime?: number }
const tasksOf = async (type: RegExp): Promise<Task[]> =>
  (await world.simulator.ask<{ tasks: Task[] }>('/world')).tasks.filter((task) => type.test(task.type))

/** Advances Steward's time as fast as the simulated one, and calls `look` after each step until it returns a value. */
async function passing<T>(pve: () => Promise<T | null>): Promise<T> {
  for (let turn = 0; turn < 1200; turn += 1) {
    // Requests that are still under way would be counted for the next step.
    await finishWork()
    const found = await pve()
    if (found !== null) return found
    world.steward.clock.jump((speed - 1) / 10)
    await advanceOneTick()
    await advanceOneTick()
  }
  throw new Error('timed out')
}

async function setAll(ids: readonly number[], state: string) {
  for (let at = 0; at < ids.length; at += 50)
    await Promise.all(ids.slice(at, at + 50).map((vmid) => world.simulator.event('guest-set', { vmid, state })))
}

test('many simultaneous runs keep the order of their steps and finish', async () => {
  const own = vmids.slice(0, single)
  await setAll(own, 'running')
  const plans = await Promise.all(own.map((vmid) => world.plan('guest-power', { vmid, action: 'stop' })))
  const started = await Promise.all(
    own.map((vmid, at) =>
      world.root.call('startRun', {
        params,
        body: {
          runbook: 'guest-power',
          input: { vmid, action: 'stop' },
          hash: plans[at]?.hash ?? '',
          key: pressKey(),
        },
      }),
    ),
  )
  const rows = await passing(async () => {
    const all = await world.root.call('listRuns', { params })
    return all.every((row) => row.endedAt !== null) ? all : null
  })
  expect(rows.map((row) => row.state)).toEqual(own.map(() => 'succeeded'))
  expect(new Set(started.map(({ id }) => id)).size).toBe(single)
  for (const { id } of started.slice(0, 20)) {
    const { log } = await world.read(id)
    const kinds: string[] = log.map(({ kind, text }) => (kind === 'state' ? text : kind))
    expect(kinds).toEqual(expect.arrayContaining(['call', 'answer', 'task', 'succeeded']))
    expect(kinds).toEqual(
      ['running', 'call', 'answer', 'task', 'step-done', 'succeeded'].filter((kind) => kinds.includes(kind)),
    )
  }
})

test('starting many guests respects the limit of four per node, and needs few requests for each', async () => {
  // The first reading of a cluster goes as fast as PVE answers, outside the budget (docs/architecture.md).
  await passing(async () => {
    const { judgement, firstLook } = await world.root.call('readCluster', { params })
    return judgement.complete && !firstLook ? true : null
  })
  await setAll(vmids, 'stopped')
  const before = new Set((await tasksOf(/start$/)).map(({ upid }) => upid))
  const input = { runs: vmids.map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'start' } })) }
  const { id, plan } = await world.start('many', input)
  expect(plan.steps).toHaveLength(bulk)

  const budget = (await world.root.call('readCluster', { params })).requestBudget
  // Enough to read 32 nodes, although the address of only one is known.
  expect(budget).toBe(352)
  await world.simulator.ask('/requests/reset', {})
  const mostAtOnce = new Map<string, number>()
  const run = await passing(async () => {
    const running = (await tasksOf(/start$/)).filter(({ endtime }) => endtime === undefined)
    for (const [node, own] of Map.groupBy(running, (task) => task.node))
      mostAtOnce.set(node, Math.max(own.length, mostAtOnce.get(node) ?? 0))
    const row = (await world.root.call('listRuns', { params })).find((candidate) => candidate.id === id)
    return row?.endedAt === null ? null : (row ?? null)
  })
  const failed = (await world.read(id)).runs.filter((child) => child.state !== 'succeeded').map((child) => child.id)
  const why = await Promise.all(failed.slice(0, 3).map(async (child) => (await world.read(child)).log))
  expect(run, JSON.stringify(why)).toMatchObject({
    state: 'succeeded',
    children: { total: bulk, ended: bulk, failed: 0 },
  })

  const tasks = (await tasksOf(/start$/)).filter(({ upid }) => !before.has(upid))
  expect(tasks).toHaveLength(bulk)
  expect([...mostAtOnce.values()]).toEqual(Array.from({ length: nodes }, () => 4))
  const { byCall } = await world.simulator.ask<{ byCall: Record<string, number> }>('/requests')
  const ofGuests = Object.entries(byCall).filter(([call]) => call.includes('{vmid}/status'))
  // Its plan, guard, start and verification, and the poller's reading after the task.
  expect(ofGuests.reduce((sum, [, count]) => sum + count, 0)).toBeLessThanOrEqual(bulk * 5)
})
