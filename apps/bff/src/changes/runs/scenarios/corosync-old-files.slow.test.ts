import { afterEach, expect, test } from 'vitest'
import { openLab, type OutageLab } from '../testing/outages/lab.ts'
import { openWorldOf } from '../testing/world.ts'

let lab: OutageLab
afterEach(() => lab.end())

const names = ['ash', 'beech', 'chestnut']
const members = names.map((name, at) => ({ name, votes: at === 0 ? 2 : 1, links: { 0: `192.168.1.1${at + 1}` } }))

test('a corosync.conf with `ringnumber` is edited over SSH', async () => {
  const nodes = names.map((name) => ({ name }))
  lab = await openLab(
    await openWorldOf(
      { cluster: { name: 'old', ringnumbers: true }, nodes, guests: [{ vmid: 101, node: 'ash' }] },
      { pve: '8.4' },
    ),
  )
  const run = await lab.carryOut({ runbook: 'corosync-edit', input: { members } })
  expect(run.steps[0]?.act).toMatchObject({ by: 'ssh', command: expect.stringContaining('ringnumber: 0') })
  expect(run.state).toBe('succeeded')
})
