import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { openWorldOf, type RunWorld } from '../testing/world.ts'
import { thin } from './safety/testing.ts'

const vmids = Array.from({ length: 30 }, (_, at) => 101 + at)

let world: RunWorld
beforeAll(async () => {
  const guests = vmids.map((vmid) => ({
    vmid,
    node: 'pve',
    run: 'stopped',
    config: { scsi0: `local-lvm:vm-${vmid}-disk-0,size=1G` },
  }))
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin], guests })
})
afterAll(() => world.end())

/** Unlike `world.run`, this does not make the clock jump, which would expire the shared reads. */
async function run(runbook: string, input: object) {
  const { id } = await world.start(runbook, input)
  return eventually(async () => {
    const found = await world.read(id)
    return found.endedAt === null ? null : found
  }, 'the end of the run')
}

test('a guest’s configuration is read once for the plan, the start, the guard and the verification', async () => {
  await world.simulator.ask('/requests/reset', {})
  await run('guest-config', { vmid: 101, memory: 768 })
  const { log } = await world.simulator.ask<{ log: { auth: string; method: string; path: string }[] }>('/requests')
  const calls = log.filter(({ auth, path }) => auth === 'root@pam' && /\/101\/(config|pending)/.test(path))
  expect(calls.map(({ method }) => method)).toEqual(['GET', 'GET', 'GET', 'POST', 'GET'])
})

test('a batch that needs more than a minute’s polling budget does not wait for it', async () => {
  const runs = vmids.map((vmid) => ({ runbook: 'guest-config', input: { vmid, tags: ['web'] } }))
  const { state, startedAt, endedAt } = await run('many', { runs })
  expect(state).toBe('succeeded')
  // On the held clock, only waiting takes time.
  expect((endedAt ?? Infinity) - startedAt).toBeLessThan(15)
})

async function callsOf(work: () => Promise<unknown>, pattern: RegExp) {
  await world.simulator.ask('/requests/reset', {})
  await work()
  const { log } = await world.simulator.ask<{ log: { auth: string; method: string; path: string }[] }>('/requests')
  return log.filter(({ auth, path }) => auth === 'root@pam' && pattern.test(path)).map(({ method }) => method)
}

test('a tag is written without a task', async () => {
  const tag = () => run('guest-config', { vmid: 102, tags: ['db'] })
  expect(await callsOf(tag, /\/102\/config|UPID/)).toEqual(['PUT'])
})

test('a single clone reads its source for the plan, the start and its identity before the write', async () => {
  const clone = () => run('guest-clones', { vmid: 103, name: 'copy', start: false })
  expect(await callsOf(clone, /\/103\/(pending|clone)/)).toEqual(['GET', 'GET', 'GET', 'POST'])
})
