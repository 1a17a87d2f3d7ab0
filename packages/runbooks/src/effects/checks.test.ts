import type { CephNow, ProblemNow } from '../pve-reader.ts'
import { archive, disk, gib, nodeNames } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const shutdown: Situation = { input: { node: 'alder', command: 'shutdown' } }
const haOn = (node: string): Situation => ({ 'safety.ha': { resources: [{ sid: 'vm:102', node }], watched: [] } })

const votes = (present: number, ofNode = {}): Situation => ({ 'safety.votes': { present, needed: 2, ofNode } })

const ceph = (changes: Partial<CephNow>): Situation => ({
  'safety.ceph': { osds: [0], monitors: [], hosts: [...nodeNames], degraded: 0, noout: false, ...changes },
})

const objects: Situation = { 'safety.cephMayStop': { reason: 'too few replicas' } }
const withHaAndCeph = combine(shutdown, haOn('beech'), ceph({}), {
  other: { node: 'beech' },
  'safety.cephMayStop': { reason: null },
})

const beechStopping: Situation = { 'safety.votes': { present: 5, needed: 3, ofNode: {}, stopping: ['beech'] } }

const nodeStopRows: Row[] = [
  ['quorum needs the node’s vote', votes(2), 'safety.ha-resets'],
  ['quorum needs its two votes', votes(3, { alder: 2 }), 'safety.ha-resets'],
  ['it has no vote', votes(2, { alder: 0 }), null],
  [
    'HA is about to recover the guests of a lost node',
    { ...votes(2), 'safety.ha': { resources: [{ sid: 'vm:105', node: 'lost' }], watched: [] } },
    'safety.ha-resets',
  ],
  ['its HA guests would move to a node that resets', { ...votes(2), ...haOn('alder') }, 'safety.ha-resets'],
  [
    'an idle node’s watchdog is armed',
    { ...votes(2), 'safety.ha': { resources: [], watched: ['cedar'] } },
    'safety.ha-resets-empty',
  ],
  ['quorum would be lost without HA', { ...votes(2), 'safety.ha': { resources: [], watched: [] } }, null],
  ['quorum is lost already', votes(1), null],
  ['quorum needs its vote, and HA is unknown', { ...votes(2), 'safety.ha': null }, 'safety.ha-unknown'],
  ['HA is unknown on the last node', { ...votes(2), 'safety.ha': null, beech: { online: false }, cedar: null }, null],
  ['the votes are unknown', { 'safety.votes': null }, 'safety.votes-unknown'],
  [
    'votes and quorum are unknown',
    { 'safety.votes': null, quorate: null, beech: { online: false } },
    'safety.votes-unknown',
  ],
  ['votes and HA are unknown', { 'safety.votes': null, 'safety.ha': null }, 'safety.votes-unknown'],
  ['both are unknown on a single node', { 'safety.votes': null, 'safety.ha': null, beech: null, cedar: null }, null],
  ['the votes are unknown without HA', { 'safety.votes': null, 'safety.ha': { resources: [], watched: [] } }, null],
  ['the votes are unknown without quorum', { 'safety.votes': null, quorate: false }, null],
  ['another node of Ceph is stopping', beechStopping, 'ceph.others-stopping'],
  ['a node without Ceph is stopping', { ...beechStopping, ...ceph({ hosts: ['alder', 'cedar'] }) }, null],
  ['Ceph needs its OSDs', objects, 'safety.ceph-unsafe'],
  ['Ceph needs its monitor', { ...objects, ...ceph({ osds: [], monitors: ['alder'] }) }, 'safety.ceph-unsafe'],
  [
    'Ceph needs its metadata server',
    { ...objects, ...ceph({ osds: [], metadataServers: ['alder'] }) },
    'safety.ceph-unsafe',
  ],
  [
    'Ceph has no manager to ask',
    {
      'safety.cephMayStop': null,
      'GET /nodes/{node}/ceph/status': { health: { status: 'HEALTH_WARN' }, mgrmap: { available: 0 } },
    },
    'ceph.no-manager',
  ],
  ['Ceph reports errors', ceph({ errors: 'OSD_FULL' }), 'safety.ceph-errors'],
  [
    'Ceph has errors and gives no verdict',
    { ...ceph({ errors: 'OSD_FULL' }), 'safety.cephMayStop': null },
    'safety.ceph-errors',
  ],
]

testChecks('node-power', withHaAndCeph, nodeStopRows)

testGuard('node-power', 'shutdown', withHaAndCeph, nodeStopRows)

testGuard('node-power', 'shutdown', { ...withHaAndCeph, overrides: ['ceph:alder', 'ha-reset:beech'] }, [
  ['an overridden check blocks', objects, null],
  ['a check blocks that was overridden for another node', votes(2), 'safety.ha-resets'],
])

const disarmed = (mode: 'freeze' | 'ignore', ...serving: string[]): Situation => ({
  'safety.ha': { resources: [], watched: [], disarmed: mode, serving },
})
const policy = (name: string): Situation => ({
  'GET /cluster/options': { mac_prefix: '', ha: { shutdown_policy: name } },
})
const ignored = disarmed('ignore', 'alder')
const reboot: Situation = {
  input: { node: 'alder', command: 'reboot' },
  guest: { ha: { managed: true, state: 'started' } },
}
const disarmedRows: Row[] = [
  ['HA ignores its guest', ignored, 'safety.ha-hangs'],
  ['that guest was stopped after disarming', { ...ignored, guest: { status: 'stopped' } }, 'safety.ha-hangs'],
  ['HA ignores guests of other nodes', disarmed('ignore', 'beech'), null],
  ['the agent has no quorum', { ...ignored, quorate: false }, null],
  ['the policy freezes nothing', { ...ignored, ...policy('failover') }, null],
  ['its guest is frozen', disarmed('freeze'), 'safety.ha-kills'],
  ['its frozen guest is off', { ...disarmed('freeze'), guest: { status: 'stopped' } }, null],
]

testChecks('node-power', reboot, disarmedRows)

testGuard('node-power', 'reboot', reboot, disarmedRows)

testChecks('node-power', combine(shutdown, ignored), [
  ['a shutdown waits for a migration', policy('migrate'), 'safety.ha-hangs'],
])

const problem = (changes: Partial<ProblemNow>): Situation => {
  const found = {
    id: 'p1',
    rule: 'zfs-pool-degraded',
    repairedBy: [],
    subject: { kind: 'node', id: 'alder' },
    params: {},
  } as const
  return {
    'safety.problems': {
      open: [{ ...found, blocks: true, isListed: true, isVisible: true, ...changes }],
      unchecked: [],
    },
  }
}

testChecks('node-power', shutdown, [
  ['an open problem blocks the effect', problem({}), 'safety.problem'],
  ['the problem only warns', problem({ blocks: false }), null],
  ['the problem is overridden', { ...problem({}), overrides: ['p1'] }, null],
  ['the user may not see the problem', problem({ isVisible: false }), 'safety.problem-hidden'],
  ['a hidden problem is overridden', { ...problem({ isVisible: false }), overrides: ['p1'] }, 'safety.problem-hidden'],
])

const self = { vmid: 101, node: 'alder' }
testChecks('guest-power', { input: { vmid: 101, action: 'shutdown' }, self }, [
  ['Steward would stop itself in the middle of a batch', { hasSiblings: true }, 'check.self-by-hand'],
])

testChecks('guest-restore', { input: { vmid: 101, archive, from: 'alder', over: true } }, [
  ['Steward would stop itself before the last step', { self }, 'check.self-by-hand'],
])

testChecks('guest-agent', { input: { vmid: 101 } }, [
  ['Steward would stop itself, and no command does the rest', { self }, 'check.self-refused'],
])

const addDisk: Situation = { input: { vmid: 101, storage: 'fast', gib: 8 } }
const metadata = (filled: number): Situation => ({ 'safety.thinMetadata': new Map([['fast', filled]]) })

const oldMachine: Row = [
  'the machine is too old for volume chains',
  { config: { machine: 'pc-q35-9.2' } },
  'safety.machine-too-old',
]

testChecks('guest-disk-add', addDisk, [
  ['PVE lists the storage, but cannot open it', { 'safety.storageError': 'not online' }, 'safety.storage-error'],
  ['the thin pool is 94.9 % full', { fast: { filled: 0.949 } }, null],
  ['the thin pool is 95.1 % full', { fast: { filled: 0.951 } }, 'safety.pool-full'],
  ['a full pool cannot be read again', { fast: { filled: 0.96 }, 'safety.usage': null }, 'safety.pool-full'],
  ['its metadata is 94.9 % full', metadata(0.949), null],
  ['its metadata is 95.1 % full', metadata(0.951), 'safety.metadata-full'],
])

testChecks('guest-disk-add', { ...addDisk, fast: { kind: 'lvm' } }, [oldMachine])

const chained: Situation = { fast: { kind: 'lvm', free: 8 * gib }, config: { scsi0: `${disk}.qcow2,size=8G` } }
testChecks('guest-snapshot', { ...chained, input: { vmid: 101, name: 'before' } }, [
  oldMachine,
  ['it reserves more than is free', { fast: { free: 8 * gib - 1 } }, 'safety.reserved-too-much'],
])
