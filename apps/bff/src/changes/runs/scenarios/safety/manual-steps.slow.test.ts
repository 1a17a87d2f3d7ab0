import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectEventually } from '../../../../testing/expect-eventually.ts'
import { openWorld, type RunWorld } from '../../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('broken-everything')
  world.steward.scan()
  await expectEventually(() => problemsIn('node-dns', { servers: '192.0.2.53' })).toContain('wireless-in-bridge')
})
afterAll(() => world.end())

async function problemsIn(runbook: string, input: object): Promise<string[]> {
  const plan = await world.plan(runbook, { node: 'alpha', ...input })
  expect(plan.blocked).toBe(false)
  return plan.checks.flatMap(({ problem }) => problem?.rule ?? [])
}

test('a manual step on a pool names the failed disk and the degraded pool, and nothing of the network', async () => {
  const problems = () => problemsIn('zfs-clear-errors', { pool: 'tank' })
  await expectEventually(problems).toEqual(expect.arrayContaining(['disk-health-failed', 'zfs-pool-degraded']))
  expect(await problems()).not.toContain('wireless-in-bridge')
})

test('a manual repair names the other problems of its area, and not the one that it repairs', async () => {
  const problems = await problemsIn('network-interface-up', { name: 'vmbr1' })
  expect(problems).toContain('wireless-in-bridge')
  expect(problems).not.toContain('interface-inactive')
})

test('a time zone has nothing to do with disks or network cards', async () => {
  expect(await problemsIn('node-time-zone', { timezone: 'Asia/Tokyo' })).toEqual([])
})
