import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../../../testing/acquire-simulator.ts'
import { tryRun } from '../testing/harness.ts'

let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'healthy'])
})
afterAll(() => simulator.stop())

test.each([
  ['healthy', 'beech'],
  ['single-node', 'attic'],
])('in %s, a run does not wait for ever for a node that its new network has cut off', async (scenario, node) => {
  const { record } = await tryRun(simulator, {
    runbook: 'network-apply',
    scenario,
    input: { node },
    prepare: [{ type: 'network-stage', node, iface: 'vmbr0', set: { bridge_ports: '' } }],
  })
  expect(record).toMatchObject({ state: 'needs-attention', problem: { key: 'network.cut-off' } })
})

test('changes that PVE has saved are not in use if the reload fails', async () => {
  const node = 'ash'
  const { record } = await tryRun(simulator, {
    runbook: 'network-apply',
    scenario: 'healthy',
    input: { node },
    prepare: [
      { type: 'network-stage', node, iface: 'vmbr0', set: { comments: 'house' } },
      { type: 'network-reload-fail', node },
    ],
  })
  expect(record).toMatchObject({ state: 'needs-attention', problem: { params: { cause: 'network-reload-failed' } } })
  expect(record.steps[0]?.words).toContain('ifreload')
})
