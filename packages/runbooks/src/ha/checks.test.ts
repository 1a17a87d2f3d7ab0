import { assert, test } from 'vitest'
import { expectReason } from '../testing/assertions.ts'
import { haError, isTemplate, noGuest, noQuorum } from '../testing/rows.ts'
import { stopped } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testCalls, testSteps, testWarnings } from '../testing/step-tables.ts'
import { plannedStep, testChecks, testGuard } from '../testing/tables.ts'
import { apart, disarmed, inGroup, onNodes, together, twoGuests, withRules } from './testing/situations.ts'

const request = (input: Record<string, unknown>, change: Situation = {}) => combine(twoGuests, { input }, change)
const newRule: Situation = { 'cluster.haRulesOf': ['late'] }
const disabled: Situation = { 'GET /cluster/ha/resources': [{ sid: 'vm:101', state: 'disabled' }] }

const adding = request({ vmid: 101 }, { 'GET /cluster/ha/resources': [] })
testChecks('ha-create', adding, [noGuest, noQuorum, isTemplate, ['it is under HA', twoGuests, 'resource.taken']])
testGuard('ha-create', 'create', adding, [
  ['it is stopped', { guest: stopped }, 'config.changed'],
  ['another user adds it', disabled, 'put-back.changed'],
])
testCalls('ha-create', adding, [
  ['it runs', {}, ['POST /cluster/ha/resources sid=vm:101 state=started']],
  ['it is stopped', { guest: stopped }, ['POST /cluster/ha/resources sid=vm:101 state=stopped']],
])
testWarnings('ha-create', adding, [
  [
    'a stopped guest has a local disk',
    { guest: stopped, config: { scsi0: 'fast:vm-101-disk-0' } },
    'ha.would-stays-off',
  ],
  ['there are two nodes', { cedar: null }, 'setting.ha-two-nodes'],
])

const editing = request({ sid: 'vm:101', max_restart: 2 })
testChecks('ha-edit', editing, [haError, ['the group is unknown', { input: { group: 'main' } }, 'ha.unknown-group']])
testWarnings('ha-edit', editing, [['it is disabled', { input: { state: 'disabled' } }, 'ha.stops']])
testSteps('ha-edit', editing, [
  ['HA has to stop it', { input: { state: 'stopped' } }, 'write wait'],
  ['HA is to ignore it', { input: { state: 'ignored' } }, 'write'],
])

const removing = request({ sid: 'vm:101' })
const removal = 'DELETE /cluster/ha/resources/vm:101'
testGuard('ha-remove', 'remove', removing, [
  ['it joins a rule', newRule, 'ha.new-rules'],
  ['another user edits it', disabled, 'put-back.changed'],
])
testCalls('ha-remove', removing, [
  [
    'a rule has other guests',
    withRules(onNodes('alder', { resources: 'vm:101,vm:102' })),
    ['PUT /cluster/ha/rules/home resources=vm:102 type=node-affinity', removal],
  ],
  ['a rule needs it', withRules(apart), ['DELETE /cluster/ha/rules/spread', removal]],
  ['a rule is invalid', withRules({ ...apart, errors: { resources: ['no'] } }), [removal]],
])

test.each([
  ['ha-remove', 'remove', 'ha.undo-power', removing, { guest: stopped }],
  ['ha-create', 'create', 'ha.new-rules', adding, newRule],
  ['guest-ha', 'ha', 'ha.new-rules', { ...adding, input: { vmid: 101, managed: true } }, newRule],
] as const)('the undo of %s stops at step %s with %s', async (id, step, key, situation, change) => {
  const { undo } = await plannedStep(id, step, situation)
  assert(typeof undo === 'object' && 'act' in undo)
  assert.isNull(await undo.guard?.(readerFor(situation)))
  const says = await undo.guard?.(readerFor(combine(situation, change)))
  expectReason(says ? [says] : [], key)
})

const rule = request({ rule: 'new', vmids: [101], nodes: ['alder'] })
const parting = { input: { keep: 'apart', vmids: [101, 102] } }
testChecks('ha-rule-create', rule, [
  ['the cluster has groups', inGroup({ nodes: 'alder' }), 'ha-rule.has-groups'],
  ['a guest is not under HA', { input: { vmids: [103] } }, 'ha-rule.unmanaged'],
  ['a node is unknown', { input: { nodes: ['oak'] } }, 'storage-config.nodes-unknown'],
  ['one guest is kept apart', { input: { keep: 'apart' } }, 'ha-rule.two-guests'],
  ['it has a node rule', withRules(onNodes('beech')), 'ha-rule.two-node-rules'],
  ['that rule is disabled', withRules(onNodes('beech', { disable: 1 })), null],
  ['its node rule has priorities', { ...parting, ...withRules(onNodes('alder:1,beech')) }, 'ha-rule.ranked'],
  ['they are kept together', { ...parting, ...withRules(together) }, 'ha-rule.torn'],
  [
    'an ignored rule keeps them together',
    { ...parting, ...withRules({ ...together, errors: { resources: ['no'] } }) },
    'ha-rule.torn',
  ],
  [
    'two of three share one node',
    { input: { vmids: [101, 102] }, ...withRules({ ...apart, resources: 'vm:101,vm:102,vm:103' }) },
    'ha-rule.crowded',
  ],
  ['they share one node', { input: { vmids: [101, 102] }, ...withRules(apart) }, 'ha-rule.crowded'],
])
testWarnings('ha-rule-create', rule, [
  ['it names another node', { input: { nodes: ['cedar'] } }, 'ha.moves-qemu'],
  ['it leaves no node for a failover', { input: { strict: true } }, 'ha.would-stays-off'],
  ['it leaves no node for an update', { input: { strict: true } }, 'ha.pinned'],
])
testWarnings('ha-rule-remove', request({ rule: 'home' }, withRules(onNodes('alder', { strict: 1 }))), [
  ['another rule is ignored', withRules(onNodes('alder'), { ...apart, errors: { resources: ['no'] } }), 'ha.may-apply'],
  ['it has kept a guest on a failed node', { alder: { online: false } }, 'ha.recovers'],
])
testCalls('ha-rule-edit', request({ rule: 'home' }, withRules(onNodes('alder:5,beech:2', { disable: 1 }))), [
  ['it is enabled', { input: { enabled: true } }, ['PUT /cluster/ha/rules/home type=node-affinity delete=disable']],
  [
    'a node is added',
    { input: { nodes: ['alder', 'beech', 'cedar'] } },
    ['PUT /cluster/ha/rules/home nodes=alder:5,beech:2,cedar:2 type=node-affinity'],
  ],
  [
    'the first choice changes',
    { input: { first: ['beech'] } },
    ['PUT /cluster/ha/rules/home nodes=alder,beech:1 type=node-affinity'],
  ],
])

const groups = { 'GET /cluster/ha/groups': [{ group: 'main', nodes: 'alder' }] }
testChecks('ha-group-remove', request({ group: 'main' }, groups), [
  ['it has a guest', inGroup({ nodes: 'alder' }), 'resource.in-use'],
])
testChecks('ha-group-create', request({ group: 'new', nodes: ['alder'] }, groups), [
  [
    'PVE has rules',
    { 'GET /cluster/ha/groups': () => Promise.reject(new Error('ha groups have been migrated to rules')) },
    'ha-group.has-rules',
  ],
])

testChecks('ha-disarm', request({ mode: 'ignore' }), [
  noQuorum,
  ['PVE is too old', { 'GET /cluster/ha/status/current': [] }, 'ha.cannot-disarm'],
  ['it is frozen', disarmed, 'ha.other-mode'],
])
testWarnings('ha-arm', request({}, disarmed), [['a guest was stopped meanwhile', { guest: stopped }, 'ha.starts']])
