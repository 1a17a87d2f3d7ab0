import { expect, test } from 'vitest'
import { pveAct, type Act } from '../acts.ts'
import { makePlan } from '../engine/plan.ts'
import { guest } from '../guest/testing/guest.ts'
import type { ProblemNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { expectBlock } from '../testing/assertions.ts'
import { managed, stopped } from '../testing/samples.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { planIn } from '../testing/tables.ts'
import { checkEffects } from './check.ts'
import { readOtherEffects } from './derive.ts'
import { withSafetyChecks } from '../engine/safety-guards.ts'

const says = say('delete.step')
const stepOf = (act: Act, more: Partial<Step> = {}): Step => ({
  id: 'only',
  title: says,
  act,
  guard: async () => null,
  verify: async () => null,
  undo: 'nothing-to-undo',
  ...more,
})
async function planOf(step: Step, situation: Situation) {
  const { book, input } = await planIn('guest-power', { input: { vmid: 101, action: 'shutdown' } })
  return makePlan({ ...book, steps: () => [step] }, input, readerFor(situation))
}

const destroy = pveAct('DELETE /nodes/{node}/{kind}/{vmid}', { path: guest })
const restart: Act = { kind: 'shell', node: 'beech', command: { name: 'service-restart', service: 'corosync' } }
const shared = { 'storage.usersOf': [102] }
const ha = { 'safety.ha': { resources: [], watched: ['alder'] } }

test.each<[string, Step, Situation, Parameters<typeof expectBlock>[1]]>([
  ['declares no effects', stepOf(destroy, { effects: [] }), shared, 'delete.disk-used'],
  ['is conditional', stepOf(destroy, { isNeeded: async () => false }), shared, 'delete.disk-used'],
  [
    'leaves out the guest',
    stepOf(destroy, { effects: [{ kind: 'deletes-disks', guest: null, by: 'undo' }] }),
    shared,
    'delete.disk-used',
  ],
  [
    'names no storage',
    stepOf(pveAct('PUT /nodes/{node}/{kind}/{vmid}/resize', { path: guest })),
    { fast: { filled: 0.99 } },
    'safety.pool-full',
  ],
  ['restarts corosync on a needed node', stepOf(restart), { ...ha, cedar: { online: false } }, 'safety.ha-resets'],
  ['restarts corosync on a node that is cut off', stepOf(restart), { ...ha, beech: { online: false } }, null],
])('a step that %s gets the checks of its call', async (_, step, situation, key) => {
  expectBlock((await planOf(step, situation)).checks, key)
})

const sid = 'vm:101'
const addToHa = pveAct('POST /cluster/ha/resources', { parameters: { sid } })
const request = (state: 'started' | 'stopped') =>
  pveAct('PUT /cluster/ha/resources/{sid}', { path: { sid }, parameters: { state } })

test.each<[string, Act, Situation, string[]]>([
  ['adds a stopped guest', addToHa, { guest: stopped }, ['power.no-volume']],
  ['adds a running guest', addToHa, {}, []],
  ['starts a guest', request('started'), { guest: stopped }, ['power.no-volume']],
  ['starts a guest after an error', request('started'), { guest: managed('error') }, ['power.no-volume']],
  [
    'starts a guest with a hidden disk',
    request('started'),
    { guest: stopped, 'storage.findVolume': 'hidden' },
    ['power.item-unchecked'],
  ],
  [
    'starts a guest of an offline node',
    request('started'),
    { alder: { online: false }, 'guest.configured': guest as never },
    ['power.start-unchecked'],
  ],
  ['keeps a guest off', request('stopped'), { guest: stopped }, []],
])('an HA call that %s only warns about the start', async (_, act, situation, keys) => {
  const pve = readerFor({ 'storage.findVolume': 'missing', ...situation })
  const { checks } = await checkEffects(await readOtherEffects(act, [], pve), pve)
  expect(checks).toMatchObject(keys.map((key) => ({ level: 'warning', says: { key } })))
})

test('an undo gets the checks of its call', async () => {
  const [step] = withSafetyChecks(
    [stepOf(restart, { undo: { says, act: () => destroy, verify: async () => null } })],
    {},
  )
  const undo = step?.undo as Pick<Step, 'guard'>
  expect(await undo.guard?.(readerFor(shared))).toMatchObject({ key: 'delete.disk-used' })
})

test('a guard reads nodes, quorum and votes from PVE instead of the last poll', async () => {
  const pending: unknown[] = []
  const pve = readerFor({
    'cluster.nodes': (options) => (pending.push(options), []),
    'cluster.quorate': (_, options) => (pending.push(options), true),
    'safety.votes': (options) => (pending.push(options), null),
  })
  const own = stepOf(destroy, {
    guard: ({ cluster, safety }) => Promise.all([cluster.nodes(), cluster.quorate(), safety.votes()]).then(() => null),
  })
  await withSafetyChecks([own], {})[0]?.guard?.(pve)
  expect(pending).toEqual([{ fresh: true }, { fresh: true }, { fresh: true }])
})

test.each([
  ['guest-power', { action: 'reboot' }, true],
  ['guest-disk-move', { disk: 'scsi0', storage: 'nas' }, false],
] as const)('a problem of the guest is in the plan of %s unless that repairs it', async (id, input, isListed) => {
  const subject = { kind: 'guest', id: '101' } as const
  const problem: ProblemNow = {
    id: 'p',
    rule: 'r',
    repairedBy: ['guest-disk-move'],
    subject,
    params: {},
    blocks: false,
    isListed: true,
    isVisible: true,
  }
  const { plan } = await planIn(id, {
    input: { vmid: 101, ...input },
    'safety.problemsOf': (objects) => (objects.some((object) => object.id === '101') ? [problem] : []),
  })
  expect(plan.checks.some(({ advisory }) => advisory)).toBe(isListed)
})
