import { expect, test } from 'vitest'
import { explain } from '../explain.ts'

test.each([
  ["can't read superblock on /dev/loop0", 'container-fsck', { vmid: 210, start: true }],
  ['Check of pool pve/data failed (status:1)', 'thin-pool-repair', { node: 'elm', pool: 'pve/data' }],
])('“%s” leads to %s', (status, runbook, input) => {
  const known = { node: 'elm', vmid: 210, guest: { kind: 'lxc', config: {} } } as const
  expect(explain({ type: 'vzstart', status, log: [] }, known).repairs[0]).toMatchObject({ runbook, input })
})
