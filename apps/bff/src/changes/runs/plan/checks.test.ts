import { findRunbook } from '@steward/runbooks'
import { expectBlock } from '@steward/runbooks/testing/assertions'
import { assert, expect, onTestFinished, test, vi } from 'vitest'
import { fakeActor } from '../testing/fake-actor.ts'
import { createPlanner } from './plans.ts'

const planner = createPlanner({
  store: { moment: async () => null, busy: async () => null },
  secrets: { seal: async (_: unknown, input: unknown) => input, check: async () => {}, open: async () => ({}) },
  channel: { provenNodes: async () => new Map() },
  guestUpdatesOf: () => undefined,
  testActorFor: async () => null,
} as unknown as Parameters<typeof createPlanner>[0])

test.each([
  ['user', 'lena@pve', null],
  ['token', 'root@pam!script', 'engine.token-needs-root'],
] as const)('a change that needs root, planned by the %s %s, is refused with %s', async (kind, user, key) => {
  const book = findRunbook('cluster-create')
  assert(book)
  const read = vi
    .spyOn(book, 'read')
    .mockResolvedValue({ node: 'alder', member: null, addresses: [{ address: '192.0.2.1' }] })
  onTestFinished(() => read.mockRestore())
  const { plan } = await planner(fakeActor({ kind, user }), {
    runbook: book.id,
    input: { name: 'home', link0: '192.0.2.1' },
  })
  expectBlock(plan.checks, key)
  expect(plan).toMatchObject({ needsRoot: true, blocked: key !== null })
})

test.each([
  ['the cluster’s reading token', false, 'schedule.no-reading-token'],
  ['its own token', true, 'restore-test.no-token'],
] as const)('a restore test is blocked without %s', async (_, hasReadingToken, key) => {
  const replies = { accessPermissions: { '/vms/101': { 'VM.Backup': 1 } } }
  const { plan } = await planner(fakeActor({ hasReadingToken, replies }), {
    runbook: 'restore-test',
    input: { vmid: 101 },
  })
  expectBlock(plan.checks, key)
  expect(plan.blocked).toBe(true)
})

test('a restore test is blocked if PVE denies on the guest what the user has on its parent path', async () => {
  const { plan } = await planner(fakeActor({}), { runbook: 'restore-test', input: { vmid: 101 } })
  expectBlock(plan.checks, 'schedule.permission-lost')
  expect(plan.blocked).toBe(true)
})
