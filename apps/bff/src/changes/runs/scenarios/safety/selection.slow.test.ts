import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorldOf, params, type RunWorld } from '../../testing/world.ts'
import { failedChecksOf, nas, waitForProblem } from './testing.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorldOf({
    cluster: { name: 'lab' },
    nodes: [{ name: 'pve1' }, { name: 'pve2', memory: 16 * 1024 ** 3 }, { name: 'pve3' }],
    storages: [nas],
    guests: [101, 102, 103, 104].map((vmid) => ({
      vmid,
      name: `web-${vmid}`,
      node: vmid === 104 ? 'pve3' : 'pve1',
      config: { memory: 5632, ipconfig0: `ip=10.0.0.${vmid}/24`, scsi0: `nas:${vmid}/vm-${vmid}-disk-0.raw,size=1G` },
    })),
  })
})
afterAll(() => world.end())

const migrate = (...vmids: number[]) => ({
  runs: vmids.map((vmid) => ({ runbook: 'guest-migrate', input: { vmid, target: 'pve2' } })),
})

test('guests that each fit on a node, but not together, are migrated with a warning', async () => {
  expect(failedChecksOf(await world.plan('many', migrate(101, 102)))).toEqual([])
  const all = await world.plan('many', migrate(101, 102, 103))
  expect(failedChecksOf(all)).toEqual(['warning migrate.memory-together'])
  expect(all.blocked).toBe(false)
})

test('the guests of an offline node are named and skipped, and can be restored elsewhere', async () => {
  await world.run('guest-backup', { vmid: 104, storage: 'nas' })
  const listed = await world.root.call('listBackups', { params: { ...params, vmid: '104' } })
  const archive = /nas:backup[^"]+/.exec(JSON.stringify(listed))?.[0]
  await world.simulator.event('node-power-off', { node: 'pve3' })
  await waitForProblem(world, 'node-offline')
  const { checks } = await world.plan('many', migrate(101, 104))
  expect(checks.find(({ id }) => id === '104/node')?.waysOut).toMatchObject([{ id: 'pve3' }, { runbook: 'node-wake' }])
  expect(await world.run('many', migrate(101, 104))).toMatchObject({ state: 'succeeded', runs: { length: 1 } })
  const copy = { archive, from: 'pve1', target: 'pve1' }
  expect(failedChecksOf(await world.plan('backup-restore', copy))).toEqual(
    expect.arrayContaining(['warning restore.twice-beside', 'warning restore.same-addresses']),
  )
  expect(await world.run('backup-restore', copy)).toMatchObject({ state: 'succeeded' })
})
