import { findRunbook, ReadRefused } from '@steward/runbooks'
import { expectBlock } from '@steward/runbooks/testing/assertions'
import { expect, test } from 'vitest'
import { planUnread } from './unread.ts'

const pve = { guest: { find: async () => null } } as never
const planAfter = (message: string) =>
  planUnread(findRunbook('guest-migrate')!, { vmid: 101, target: 'beech' }, { error: new ReadRefused(message), pve })

test('a read that PVE refuses without quorum blocks the plan', async () => {
  const plan = await planAfter("cfs-lock 'file-replication_cfg' error: no quorum!")
  expectBlock(plan.checks, 'check.quorum-lost')
  expect(plan.blocked).toBe(true)
})

test('any other failed read stays an error', async () => {
  await expect(planAfter('got timeout')).rejects.toMatchObject({ code: 'pve-failed' })
})
