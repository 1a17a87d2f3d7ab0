import { afterEach, expect, test } from 'vitest'
import { openWorldOf } from '../world.ts'
import { obstaclesOf, openLab, type OutageLab } from './lab.ts'

let lab: OutageLab
afterEach(() => lab.end())

test('a dead node’s template is not removed from under its linked clone, and can be moved instead', async () => {
  const description = {
    cluster: { name: 'lab' },
    nodes: ['ash', 'beech', 'chestnut'].map((name) => ({ name })),
    storages: [{ id: 'ceph', type: 'rbd', content: 'images', shared: true, total: 1e12 }],
    guests: [
      { vmid: 101, node: 'beech', run: 'stopped', config: { template: 1, scsi0: 'ceph:base-101-disk-0,size=8G' } },
      { vmid: 102, name: 'web', node: 'ash', config: { scsi0: 'ceph:base-101-disk-0/vm-102-disk-0,size=8G' } },
    ],
  }
  lab = await openLab(await openWorldOf(description, { pve: '9.2' }))
  await lab.simulator.event('node-power-off', { node: 'beech' })
  await lab.until('the node to be offline', async () => (await lab.stateOf('beech')) === 'offline')
  const { next } = await lab.carryOut({ runbook: 'node-remove', input: { node: 'beech' } })
  const [move, discard] = next
  if (!move || !discard) expect.fail('two offers are expected')
  expect(obstaclesOf(await lab.plan(discard.runbook, discard.input))).toContain('delete.needed')
  expect((await lab.carryOut(move)).state).toBe('succeeded')
  expect((await lab.truth()).guests.find(({ vmid }) => vmid === 101)?.node).not.toBe('beech')
})
