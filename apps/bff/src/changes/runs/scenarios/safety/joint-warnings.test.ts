import { expect, onTestFinished, test } from 'vitest'
import { openWorldOf } from '../../testing/world.ts'
import { failedChecksOf, nas } from './testing.ts'

test('guests that each fit on a node, but not together, are migrated with a warning', async () => {
  const world = await openWorldOf({
    cluster: { name: 'lab' },
    nodes: [{ name: 'pve1' }, { name: 'pve2', memory: 16 * 1024 ** 3 }],
    storages: [nas],
    guests: [101, 102, 103].map((vmid) => ({
      vmid,
      name: `web-${vmid}`,
      node: 'pve1',
      config: { memory: 5632, scsi0: `nas:${vmid}/vm-${vmid}-disk-0.raw,size=1G` },
    })),
  })
  onTestFinished(() => world.end())
  const migrate = (...vmids: number[]) =>
    world.plan('many', { runs: vmids.map((vmid) => ({ runbook: 'guest-migrate', input: { vmid, target: 'pve2' } })) })
  expect(failedChecksOf(await migrate(101, 102))).toEqual([])
  const all = await migrate(101, 102, 103)
  expect(failedChecksOf(all)).toEqual(['warning migrate.memory-together'])
  expect(all.blocked).toBe(false)
})
