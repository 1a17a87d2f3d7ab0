import { expect, test } from 'vitest'
import { managed, task } from '../testing/samples.ts'
import { testChildRuns, testVerify, testWarnings } from '../testing/step-tables.ts'
import { plannedSteps } from '../testing/tables.ts'

const node = 'alder'

testChildRuns('node-empty', { input: { node } }, [
  ['another node has a guest too', { other: { node: 'cedar' } }, ['guest-migrate vmid=101 target=beech']],
  ['a node is in maintenance', { beech: { maintenance: true } }, ['guest-migrate vmid=101 target=cedar']],
  ['a target was shown before', { input: { targets: { 101: 'cedar' } } }, ['guest-migrate vmid=101 target=cedar']],
  ['a second guest is locked', { other: { lock: 'backup' } }, ['guest-migrate vmid=101 target=beech']],
  ['HA manages the guest', { guest: managed('started') }, ['node-maintenance node=alder on=true']],
])

testChildRuns(
  'node-refill',
  { input: { node, vmids: [101], ha: false }, guest: { node: 'beech' }, other: { node: 'beech' } },
  [
    ['HA moved nothing', {}, ['guest-migrate vmid=101 target=alder']],
    [
      'HA moved guests',
      { input: { ha: true } },
      ['node-maintenance node=alder on=false', 'guest-migrate vmid=101 target=alder'],
    ],
  ],
)

testVerify('node-maintenance', 'emptied', { input: { node, on: true }, guest: managed('started') }, [
  ['the guest is still there', {}, 'fails'],
  ['the guest is still migrating', { guest: { node: 'beech', lock: 'migrate' } }, 'fails'],
  ['the guest runs elsewhere', { guest: { node: 'beech' } }, 'succeeds'],
])

testWarnings('node-power', { input: { node, command: 'reboot' }, guest: null }, [
  ['a guest runs', { guest: {} }, 'node-power.guests-stop'],
  ['a backup runs', { tasks: [task('vzdump')] }, 'node-power.task'],
  ['HA stops a guest', { guest: managed('started') }, 'node-power.ha-waits'],
  ['guests may be hidden', { may: (path) => path !== '/vms' }, 'node-power.unseen'],
])

testChildRuns('node-retire', { input: { node } }, [
  [
    'guests have to move first',
    { other: managed('started') },
    [
      'node-maintenance node=alder on=true',
      'guest-migrate vmid=101 target=beech',
      'node-power node=alder command=shutdown empty=true after ha after 101',
    ],
  ],
])

const service = {
  input: { node, service: 'pve-cluster' },
  'node.service': 'unknown',
  'node.lastLogLine': null,
} as const
testWarnings('node-start-service', service, [
  [
    'the node could not resolve its name',
    { 'node.lastLogLine': "crit: Unable to resolve node name 'alder'" },
    'service.hosts',
  ],
])

test.each([
  ['Job for pve-cluster.service failed because of an error', 'service.failed'],
  ['connection reset', undefined],
])('a service start that ends with "%s" is explained as %s', async (words, key) => {
  const [step] = await plannedSteps('node-start-service', service)
  expect(step?.explainFailure?.({ outcome: 'failed', words, warnings: 0 })?.key).toBe(key)
})
