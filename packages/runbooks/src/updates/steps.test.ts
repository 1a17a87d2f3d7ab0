import { enabled } from '../guest-update/testing/situations.ts'
import { managed, printed, stopped, nodeNames } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import {
  testCalls,
  testChildRuns,
  testFailureHandling,
  testLocks,
  testSkipping,
  testSteps,
  testVerify,
  testWarnings,
} from '../testing/step-tables.ts'

const outdated: Situation = { 'node.updates': [{ name: 'bash', from: '1', to: '2' }], 'node.rebootNeeded': false }
const update: Situation = { ...outdated, input: { node: 'alder' }, 'node.runCommand': printed('state none') }
const shutdown = combine(update, { input: { runningGuests: 'shutdown' } })
const ceph = (changes = {}): Situation => ({
  'safety.ceph': { osds: [0], monitors: [], hosts: [...nodeNames], degraded: 0, noout: false, ...changes },
  'safety.cephMayStop': { reason: null },
})

testSteps('node-update', update, [
  ['a guest runs', {}, 'refresh away-101 packages upgrade reboot healthy home-101'],
  ['guests are to be shut down', shutdown, 'refresh packages upgrade off-101 reboot healthy on-101'],
  ['the guest is stopped', { guest: stopped }, 'refresh packages upgrade reboot healthy'],
  ['the guest is on another node', { guest: { node: 'beech' } }, 'refresh packages upgrade reboot healthy'],
  [
    'the other nodes are in maintenance',
    { beech: { maintenance: true }, cedar: { maintenance: true } },
    'refresh packages upgrade off-101 reboot healthy on-101',
  ],
  [
    'HA manages the guest',
    { guest: managed('started') },
    'refresh mode emptied packages upgrade reboot healthy mode-end returned',
  ],
  [
    'Steward runs in the guest',
    { ...shutdown, config: { onboot: '1' }, self: { vmid: 101, node: 'alder' } },
    'refresh packages upgrade reboot healthy',
  ],
  ['the node has OSDs', { guest: null, ...ceph() }, 'refresh packages upgrade noout reboot healthy ceph noout-end'],
  ['noout was set before', { guest: null, ...ceph({ noout: true }) }, 'refresh packages upgrade reboot healthy ceph'],
])

testLocks('node-update', update, [
  ['it will set noout', ceph(), ['cluster noout']],
  ['noout was set before', ceph({ noout: true }), ['cluster noout shared']],
  ['the node has no OSDs', {}, []],
])

testCalls('node-update', shutdown, [
  [
    'guests are to be shut down',
    {},
    [
      'POST /nodes/alder/apt/update',
      'POST /nodes/alder/qemu/101/status/shutdown',
      'POST /nodes/alder/status command=reboot',
      'POST /nodes/alder/qemu/101/status/start',
    ],
  ],
])

testWarnings('node-update', update, [
  ['guests are to be shut down', shutdown, 'update.stops'],
  ['a guest cannot move', { guest: { lock: 'backup' } }, 'update.stays'],
])

testFailureHandling('node-update', shutdown, [
  [
    'the node has OSDs',
    ceph(),
    {
      refresh: 'provenByTask',
      upgrade: 'neverRepeat',
      'off-101': 'undo',
      noout: 'undo harmless',
      reboot: 'neverRepeat',
      'noout-end': 'reverts',
    },
  ],
])

for (const step of ['off-101', 'noout', 'reboot'])
  testSkipping('node-update', step, { ...shutdown, ...ceph(), 'node.runCommand': null }, [
    ['no reboot is needed', {}, 'is skipped'],
    ['a reboot is needed', { 'node.rebootNeeded': true }, 'runs'],
    ['the need is unknown', { 'node.rebootNeeded': null }, 'runs'],
  ])

testVerify('node-update', 'healthy', { ...update, 'node.service': 'running' }, [
  ['everything works', {}, 'succeeds'],
  ['the node is offline', { alder: { online: false } }, 'fails'],
  ['quorum is unknown', { quorate: null }, 'fails'],
  ['a service is stopped', { 'node.service': 'stopped' }, 'fails'],
  ['a storage is inactive', { nas: { active: false } }, 'fails'],
])

testVerify('node-update', 'ceph', { ...update, ...ceph() }, [
  ['Ceph has recovered', {}, 'succeeds'],
  ['an OSD is down', ceph({ osds: [] }), 'fails'],
  ['data is degraded', ceph({ degraded: 1 }), 'fails'],
  ['Ceph cannot be read', { 'safety.ceph': null }, 'fails'],
])

const child = (node: string) => `node-update node=${node} runningGuests=migrate`

testChildRuns('nodes-and-guests-update', { ...outdated, ...enabled, input: { nodes: ['beech'], vmids: [101] } }, [
  ['a node and a guest are outdated', {}, [child('beech'), 'guest-update vmid=101 by=batch after beech']],
])

testChildRuns('cluster-update', outdated, [
  ['all nodes are outdated', {}, [child('alder'), `${child('beech')} after alder`, `${child('cedar')} after beech`]],
  [
    'Steward runs on the first node',
    { self: { vmid: 101, node: 'alder' } },
    [child('beech'), `${child('cedar')} after beech`, `${child('alder')} after cedar`],
  ],
  [
    'one node is chosen',
    { input: { nodes: ['beech'], runningGuests: 'shutdown' } },
    ['node-update node=beech runningGuests=shutdown'],
  ],
  [
    'only one node is known to need a reboot',
    { 'node.updates': [], 'node.rebootNeeded': (node) => (node === 'cedar' ? true : null) },
    [child('cedar')],
  ],
])

const reports = (output: string): Situation => ({ 'node.runCommand': printed(output) })

testVerify('node-update', 'upgrade', update, [
  ['apt has succeeded', reports('state ended 0'), 'succeeds'],
  ['apt has failed', reports('state ended 100'), 'fails'],
  ['apt is running', reports('state running'), 'fails'],
  ['apt was killed', reports('state cut-off'), 'fails'],
])

testSkipping('node-update', 'reboot', update, [
  ['the node asks for a reboot', reports('state ended 0\nreboot yes'), 'runs'],
  ['only the API suggests one', { ...reports('state ended 0\nreboot no'), 'node.rebootNeeded': true }, 'is skipped'],
])
