import { expect, test } from 'vitest'
import { createRunService } from './service.ts'
import { fakeActor } from './testing/fake-actor.ts'

test.each<[{ plan?: object; forecast?: object; cancelling?: boolean }, string]>([
  [{ plan: { blocked: true } }, 'A check blocks it'],
  [{ plan: { steps: [{ act: { kind: 'pve' } }] }, forecast: {} }, 'no longer match'],
  [{ cancelling: true }, 'parent run was cancelled'],
])('a child run is refused at its start with %j', async ({ plan, forecast, cancelling }, message) => {
  const service = createRunService({
    makePlan: async () => ({ plan: { checks: [], missing: [], ...plan } }),
    executor: { live: () => ({ cancelling }) },
  } as never)
  await expect(service.startChild({} as never, { parent: 1, forecast } as never)).rejects.toThrow(message)
})

const stuck = { id: 1, user: 'ann', actor: { kind: 'user' }, state: 'needs-attention', elsewhere: {}, steps: [] }
const plan = { subject: { kind: 'guest', id: '101' } }

test.each(['undo', 'undo-anyway', 'retry'] as const)('%s is refused while another run uses the guest', async (what) => {
  const service = createRunService({
    scheduler: { ofRun: () => null },
    store: { find: async () => ({ record: stuck, plan }), busy: async () => 2 },
    executor: { live: () => null },
  } as never)
  await expect(service.decide(fakeActor({ user: 'ann' }), 1, what)).rejects.toMatchObject({ code: 'run-busy' })
})

test.each([
  ['a user who has just lost the permission', { replies: { accessPermissions: {} } }, {}],
  ['a token, if the run has an override', { kind: 'token' }, { overrides: ['key'] }],
] as const)('a run cannot be taken over by %s', async (_, actor, changes) => {
  const stored = { record: { ...stuck, ...changes }, plan }
  const service = createRunService({
    scheduler: { ofRun: () => null },
    store: { find: async () => stored },
    executor: { live: () => null, own: () => stored },
  } as never)
  await expect(service.decide(fakeActor(actor), 1, 'take-over')).rejects.toMatchObject({ code: 'forbidden' })
})

test('an administrator does not find the scheduled changes of another cluster', async () => {
  const schedule = { cluster: 'office' }
  const service = createRunService({
    scheduler: { ofRun: () => schedule, all: () => [schedule] },
    store: { find: async () => null },
    history: { list: async () => [] },
  } as never)
  await expect(service.find(fakeActor({}), 1)).rejects.toMatchObject({ code: 'run-unknown' })
  expect(await service.list(fakeActor({}))).toEqual([])
})
