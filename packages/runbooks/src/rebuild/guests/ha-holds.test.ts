import { expect, test } from 'vitest'
import { combine, type Situation } from '../../testing/situation.ts'
import { planIn, plannedCalls, testGuard } from '../../testing/tables.ts'
import { member, summaryIn } from '../testing/situations.ts'

const marker = 'steward-rebuilding-alder'
const resources = (settings: object): Situation => ({ 'GET /cluster/ha/resources': [{ sid: 'vm:102', ...settings }] })
const preferring = (nodes: string): Situation => ({
  'GET /cluster/ha/rules': [{ rule: 'home', type: 'node-affinity', resources: 'vm:102', nodes }],
})

function onBeech(config: Record<string, string>): Situation {
  const nodes = ['alder', 'beech', 'cedar'].map((name) => ({
    name,
    online: name !== 'alder',
    maintenance: false,
    cpus: null,
    memoryFree: null,
    isQuorateWithout: true,
    storages: [],
    interfaces: [],
  }))
  const guests = [
    { vmid: 102, kind: 'qemu' as const, memory: 0, name: 'photos', node: 'beech', isRunning: true, config },
  ]
  return { 'safety.failover': { syncedJobs: [], failingJobs: [], nodes, guests } }
}

/** HA has recovered VM 102 on beech, and its rule prefers alder. */
const recovered = combine(member, resources({}), preferring('alder:2,beech:1'), onBeech({ scsi0: 'data:102/a.raw' }))
const joined: Situation = { alder: { online: true } }

const haCalls = async (...changes: Situation[]) =>
  (await plannedCalls('node-rebuild', combine(recovered, ...changes))).flatMap((call) =>
    call.includes('/config/join') ? 'join' : call.includes('/ha/') ? call.replace('PUT /cluster/ha/', '') : [],
  )

test.each<[string, Situation[], string[]]>([
  [
    'prefers the node',
    [],
    [`resources/vm:102 comment=${marker} failback=0`, 'join', 'resources/vm:102 failback=1 delete=comment'],
  ],
  [
    'has a comment',
    [resources({ comment: 'our photos' })],
    [
      `resources/vm:102 comment=our photos ${marker} failback=0`,
      'join',
      'resources/vm:102 comment=our photos failback=1',
    ],
  ],
  [
    'is in a group that prefers the node',
    [resources({ group: 'main' }), { 'GET /cluster/ha/groups': [{ group: 'main', nodes: 'alder:2,beech:1' }] }],
    [`groups/main comment=${marker} nofailback=1`, 'join', 'groups/main nofailback=0 delete=comment'],
  ],
  ['prefers the node that it is on', [preferring('alder:1,beech:2')], ['join']],
  ['never moves back', [resources({ failback: 0 })], ['join']],
  [
    'needs a storage that the node lacks',
    [onBeech({ scsi0: 'gone:102/a.raw' })],
    [`resources/vm:102 comment=${marker} failback=0`, 'join'],
  ],
  [
    'was held by an earlier rebuild',
    [joined, resources({ failback: 0, comment: marker })],
    ['resources/vm:102 failback=1 delete=comment'],
  ],
  ['is held by the rebuild of another node', [joined, resources({ failback: 0, comment: `${marker}2` })], []],
])('an HA guest on another node that %s', async (_, changes, calls) => {
  expect(await haCalls(...changes)).toEqual(calls)
})

const checksIn = async (...changes: Situation[]) =>
  (await planIn('node-rebuild', combine(recovered, ...changes))).plan.checks.map(({ says }) => says.key)

test('the plan names the move back, or why there is none', async () => {
  expect(await checksIn()).toContain('rebuild.move-back-qemu')
  const unready = onBeech({ scsi0: 'gone:102/a.raw' })
  expect(await checksIn(unready)).not.toContain('rebuild.move-back-qemu')
  expect((await summaryIn(recovered, unready)).todo.map(({ key }) => key)).toEqual(
    expect.arrayContaining(['rebuild.todo-move-back', 'rebuild.no-target']),
  )
})

test('the plan warns of HA’s balancer', async () => {
  expect(await checksIn()).not.toContain('rebuild.rebalance')
  expect(await checksIn({ 'GET /cluster/options': { crs: { 'ha-auto-rebalance': 1 } } })).toContain('rebuild.rebalance')
})

testGuard('node-rebuild', 'start-ha-vm:102', recovered, [
  ['its storage is not active', { 'storage.whyInactive': 'not mounted' }, 'storage-config.inactive'],
  ['its storage is full', { 'space.usage': { free: 0, used: 9, total: 9 } }, 'restore.full'],
  ['its comment was edited', resources({ failback: 0, comment: 'mine' }), 'put-back.changed'],
])
