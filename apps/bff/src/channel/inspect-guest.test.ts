import { PveError, type PveApi } from '@steward/pve-client'
import { expect, test, vi } from 'vitest'
import { inspectGuest, type InspectionRequest } from './inspect-guest.ts'

const report = '@steward inspect\n@probes\n|internet connected\n@end\n'
const inspected = { internet: { target: 'localhost:80', result: 'connected' } }
const printed = (output: string) => ({ status: 0, output, errors: '', digest: '', cut: false })

async function inspect(change: Partial<InspectionRequest>, reply: object = { exited: 1, 'out-data': report }) {
  const call = vi.fn(async () => (reply instanceof Error ? Promise.reject(reply) : { data: { pid: 1, ...reply } }))
  const result = await inspectGuest({
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    api: { call } as unknown as PveApi,
    channel: { stateOn: async () => 'off', ask: async () => null },
    cluster: 'home',
    user: 'root@pam',
    permissions: { '/vms/101': { 'VM.GuestAgent.Unrestricted': 1 } },
    clock: { now: () => 0, monotonic: () => 0, sleep: async () => {} },
    guest: { kind: 'qemu', node: 'alder', vmid: 101 },
    internetTarget: 'localhost:80',
    ...change,
  })
  return { ...result, calls: call.mock.calls.length }
}

test('a VM needs the permission to run commands, and at most six calls', async () => {
  expect(await inspect({})).toMatchObject({ ...inspected, calls: 2 })
  expect(await inspect({ permissions: { '/': { 'VM.Console': 1 } } })).toEqual({ skipped: 'no-permission', calls: 0 })
  expect(await inspect({}, { exited: 0 })).toEqual({ skipped: 'failed', calls: 6 })
})

test.each([
  [500, 'QEMU guest agent is not running', 'no-agent'],
  [500, 'Agent error: Command guest-exec has been disabled', 'unsupported'],
  [596, 'Broken pipe', 'unsupported'],
  [403, 'Permission check failed', 'no-permission'],
  [500, 'got timeout', 'failed'],
])('%i %s means %s', async (status, reason, skipped) => {
  const error = new PveError({ kind: 'failed', status, reason, call: 'agentExec', path: '/' })
  expect(await inspect({}, error)).toMatchObject({ skipped })
})

test.each([
  ['root@pam', 'proven', 'yes', inspected],
  ['root@pam!script', 'proven', 'yes', { skipped: 'needs-root' }],
  ['root@pam', 'off', null, { skipped: 'needs-ssh' }],
  ['root@pam', 'proven', 'no', { skipped: 'needs-switch' }],
  ['root@pam', 'outdated', null, { skipped: 'script-outdated' }],
  ['root@pam', 'proven', null, { skipped: 'failed' }],
] as const)('a container for %s, with SSH access %s and the switch at %s', async (user, state, enabled, expected) => {
  const channel: InspectionRequest['channel'] = {
    stateOn: async () => state,
    ask: async (_, __, { name }) => (name === 'guest-inspection-run' ? printed(report) : enabled && printed(enabled)),
  }
  expect(await inspect({ user, channel, guest: { kind: 'lxc', node: 'alder', vmid: 108 } })).toMatchObject(expected)
})
