import { expect, test } from 'vitest'
import { gib } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { forecastFailover } from './forecast.ts'
import { settle } from './placement.ts'
import { readHaForPlan } from './read.ts'
import { apart, disarmed, inGroup, onNodes, together, twoGuests, withRules } from './testing/situations.ts'

const read = (change: Situation) => readHaForPlan(readerFor(combine(twoGuests, change)), 'vm:101')
const replicated = (job: object = {}, options = ''): Situation => ({
  fast: { kind: 'zfspool' },
  config: { scsi0: `fast:vm-101-disk-0${options}` },
  'GET /cluster/replication': [{ id: '101-0', guest: 101, target: 'beech', ...job }],
})
const onBeech = withRules(onNodes('alder,beech'))
const mapped = (...map: string[]): Situation => ({
  config: { usb0: 'mapping=stick' },
  'GET /cluster/mapping/usb': map.length > 0 ? [{ id: 'stick', map }] : [],
})
const dead = (type: string, node: string): Situation => ({
  'GET /cluster/ha/status/current': [{ type, node, status: `${node} (old timestamp - dead?)` }],
})
const big = { node: 'alder', memory: 10 * gib }

test.each<[string, Situation, string]>([
  ['everything is shared', {}, 'restarts beech cedar'],
  ['a disk is local', { config: { scsi1: 'fast:vm-101-disk-1' } }, 'stays-off local-disk'],
  [
    'only unused and cloud-init disks are local',
    { config: { unused0: 'fast:vm-101-disk-1', ide2: 'fast:vm-101-cloudinit,media=cdrom' } },
    'restarts beech cedar',
  ],
  ['the storage is unavailable', { nas: null, ...onBeech }, 'stays-off no-storage'],
  ['HA may choose a node without a replica', replicated(), 'uncertain beech no-replica needs-rule'],
  ['a rule leads to the replica', { ...replicated(), ...onBeech }, 'restarts beech replica-current'],
  ['replication is paused', { ...replicated({ disable: 1 }), ...onBeech }, 'uncertain beech replica-stale'],
  ['replication has never run', { ...replicated({ id: '101-1' }), ...onBeech }, 'uncertain beech replica-unconfirmed'],
  ['replication skips the disk', replicated({}, ',replicate=0'), 'stays-off local-disk'],
  ['a local ISO is inserted', { config: { ide2: 'local:iso/a.iso,media=cdrom' } }, 'uncertain beech cedar local-file'],
  ['its hook script is local', { config: { hookscript: 'local:snippets/a.sh' } }, 'uncertain beech cedar local-file'],
  ['it has a bind mount', { config: { mp0: '/srv,mp=/srv' } }, 'uncertain beech cedar node-bound'],
  ['the bind mount is shared', { config: { mp0: '/srv,mp=/srv,shared=1' } }, 'restarts beech cedar'],
  ['it has a PCI device', { config: { hostpci0: '0000:01:00' } }, 'uncertain beech cedar node-bound'],
  ['one node has the mapping', mapped('node=cedar,id=1:2'), 'uncertain cedar no-mapping needs-rule'],
  ['the mapping is hidden', { ...mapped(), ...onBeech }, 'unknown beech unchecked'],
  ['the bridge is missing', { config: { net0: 'virtio,bridge=vmbr7' }, ...onBeech }, 'stays-off no-bridge'],
  [
    'its VNet lacks a node',
    {
      config: { net0: 'virtio,bridge=lan' },
      'GET /cluster/sdn/vnets': [{ vnet: 'lan', zone: 'z' }],
      'GET /cluster/sdn/zones': [{ zone: 'z', nodes: 'alder,beech' }],
    },
    'uncertain beech no-vnet needs-rule',
  ],
  ['it has too many cores', { config: { cores: '9' }, ...onBeech }, 'stays-off cpus'],
  ['its configuration is unread', { 'safety.config': null }, 'unknown beech cedar no-config'],
  ['a node lacks memory', { guest: big, beech: { memoryFree: 9 * gib } }, 'uncertain beech cedar memory'],
  [
    'only one of two guests fits',
    { guest: big, other: big, cedar: { maintenance: true } },
    'uncertain beech memory-all',
  ],
  ['there are two nodes', { cedar: null }, 'stays-off no-quorum'],
  ['there is one node', { beech: null, cedar: null }, 'stays-off one-node'],
  ['its own node is already off', { alder: { online: false } }, 'restarts beech cedar'],
  ['HA is disarmed', disarmed, 'stays-off disarmed'],
  ['it is in the error state', { guest: { ha: { managed: true, state: 'error' } } }, 'stays-off'],
  ['it is frozen', { guest: { ha: { managed: true, state: 'freeze' } } }, 'stays-off frozen'],
  ['the manager is dead', dead('master', 'beech'), 'uncertain beech cedar no-manager'],
  [
    'the manager has failed with its node',
    { ...dead('master', 'alder'), alder: { online: false } },
    'restarts beech cedar',
  ],
  ['HA is dead on a node', dead('lrm', 'cedar'), 'uncertain beech cedar no-manager'],
  ['HA ignores it', { 'GET /cluster/ha/resources': [{ sid: 'vm:101', state: 'ignored' }] }, 'inactive'],
  ['it prefers its own node', withRules(onNodes('alder')), 'restarts beech cedar'],
  ['it is limited to its own node', withRules(onNodes('alder', { strict: 1 })), 'stays-off limited'],
  ['that rule is disabled', withRules(onNodes('alder', { strict: 1, disable: 1 })), 'restarts beech cedar'],
  [
    'that rule is invalid',
    withRules(onNodes('alder', { strict: 1, errors: { resources: ['no'] } })),
    'restarts beech cedar',
  ],
  ['nodes have priorities', withRules(onNodes('alder:3,beech,cedar:2')), 'restarts cedar'],
  ['it avoids a node', withRules(onNodes('cedar', { affinity: 'negative' })), 'restarts beech'],
  [
    'it avoids a stopped guest whose partner runs',
    withRules({ ...apart, resources: 'vm:101,vm:103' }, { ...together, resources: 'vm:102,vm:103' }),
    'restarts cedar',
  ],
  ['it avoids a guest', withRules(apart), 'restarts cedar'],
  [
    'the last free node is in maintenance',
    { ...withRules(apart), cedar: { maintenance: true } },
    'stays-off apart maintenance',
  ],
  ['that guest is on its other preferred node', withRules(apart, onNodes('alder,beech')), 'stays-off apart'],
  [
    'its partner is limited',
    withRules(together, onNodes('alder', { strict: 1, resources: 'vm:102' })),
    'stays-off limited',
  ],
  ['its group is restricted', inGroup({ nodes: 'alder', restricted: 1 }), 'stays-off limited'],
])('forecasts the failover if %s', async (_, change, expected) => {
  const { outcome, nodes, reasons } = forecastFailover(await read(change), 'vm:101')
  expect([outcome, ...nodes, ...reasons.map(({ key }) => key.split('.')[1])].join(' ')).toBe(expected)
})

const noFailback: Situation = { 'GET /cluster/ha/resources': [{ sid: 'vm:101', failback: 0 }] }

test.each<[string, Situation, string[]]>([
  ['the rules are met', withRules(apart, onNodes('alder')), []],
  ['another node is preferred', withRules(onNodes('cedar')), ['vm:101 cedar']],
  ['failback is off', { ...noFailback, ...withRules(onNodes('cedar')) }, []],
  ['a strict rule overrules that', { ...noFailback, ...withRules(onNodes('cedar', { strict: 1 })) }, ['vm:101 cedar']],
  ['its group has no failback', inGroup({ nodes: 'cedar', nofailback: 1 }), []],
  ['guests must join', withRules(together), ['vm:101 beech']],
  ['guests must part', { other: { node: 'alder' }, ...withRules(apart) }, ['vm:101 beech,cedar', 'vm:102 cedar']],
  [
    'both may stay although they should join',
    { 'GET /cluster/ha/resources': ['vm:101', 'vm:102'].map((sid) => ({ sid, failback: 0 })), ...withRules(together) },
    [],
  ],
])('forecasts the migrations if %s', async (_, change, expected) => {
  expect(settle(await read(change)).moves.map(({ guest, targets }) => `${guest.sid} ${targets.join()}`)).toEqual(
    expected,
  )
})

test('a guest with a local disk cannot restart on the node that a rule makes it leave', async () => {
  const { ha } = settle(await read({ config: { scsi0: 'fast:vm-101-disk-0' }, ...withRules(onNodes('cedar')) }))
  expect(forecastFailover(ha, 'vm:101').outcome).toBe('stays-off')
})
