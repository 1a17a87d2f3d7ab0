import { findRunbook, PveUnreachable, ReadRefused } from '@steward/runbooks'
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

test.each(['cluster-update', 'cluster-join', 'guest-config', 'guests-wanted', 'save-point-remove', 'guests-ssh-key'])(
  '%s names the missing permission, although its title has no readings',
  async (id) => {
    const error = new ReadRefused('Permission check failed (/nodes/alder, Sys.Modify)')
    const { needs } = await planUnread(findRunbook(id)!, { vmid: 101, vmids: [101], guests: {} }, { error, pve })
    expect(needs).toContainEqual(expect.objectContaining({ path: '/nodes/alder', privilege: 'Sys.Modify' }))
  },
)

test('only a node that the cluster has lost blocks a child run, and only on request', async () => {
  const plan = (online: boolean, skipsOffline: boolean) =>
    planUnread(
      findRunbook('guest-migrate')!,
      { vmid: 101, target: 'beech' },
      {
        error: new PveUnreachable('no route', { node: 'alder' }),
        pve: { cluster: { nodes: async () => [{ name: 'alder', isMember: online, answers: online }] } } as never,
        skipsOffline,
      },
    )
  expectBlock((await plan(false, true)).checks, 'many.node-offline')
  await expect(plan(true, true)).rejects.toThrow('no route')
  await expect(plan(false, false)).rejects.toThrow('no route')
})
