import { expect, test } from 'vitest'
import { guest } from '../guest/testing/guest.ts'
import type { ShutdownPolicy } from '../shared/node/shutdown-policy.ts'
import { nodePower } from './power.ts'

const node = { name: 'alder', online: true, memoryFree: null, version: null, maintenance: false }
const plan = (command: 'reboot' | 'shutdown', policy: ShutdownPolicy | null, maintenance = false) => {
  const readings = {
    node: { ...node, maintenance },
    guests: [{ ...guest, ha: { managed: true, state: 'started' } }],
    tasks: [],
    votes: null,
    policy,
    self: false,
    allSeen: true,
    uptime: 1,
  }
  const input = { node: 'alder', command }
  const says = nodePower.checks(input, readings).find(({ id }) => id === 'ha')?.says.key
  return [says?.replace('node-power.ha-', ''), nodePower.impact(input, readings).downtime]
}

test('with every policy except one, HA stops its guests when their node shuts down', () => {
  expect(plan('reboot', 'conditional')).toEqual(['waits', 'restart'])
  expect(plan('shutdown', 'conditional')).toEqual(['recovers', 'off'])
  expect(plan('shutdown', 'freeze')).toEqual(['waits', 'off'])
  expect(plan('reboot', 'failover')).toEqual(['recovers', 'restart'])
  expect(plan('reboot', 'migrate')).toEqual(['moves', 'none'])
  expect(plan('reboot', 'conditional', true)).toEqual(['moves', 'none'])
  expect(plan('reboot', null)).toEqual(['unknown', 'restart'])
})
