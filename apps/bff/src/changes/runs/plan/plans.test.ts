import { expect, test } from 'vitest'
import { fakeActor } from '../testing/fake-actor.ts'
import { createPlanner } from './plans.ts'

const makePlan = createPlanner({
  store: { moment() {} },
  secrets: { seal() {}, check: ({ user }: { user: string }) => Promise.reject(new Error(`no secret of ${user}`)) },
  keyOf: () => Promise.reject(new Error('the key was read')),
} as never)
const start = { runbook: 'guest-power', input: { vmid: 101, action: 'start' } }

test('the owner of stored secrets is checked before they are opened', async () => {
  await expect(makePlan(fakeActor({ user: 'ann' }), start)).rejects.toThrow('no secret of ann')
})

test('only an administrator’s plan gets the key for notifications', async () => {
  const request = { runbook: 'pve-notifications', input: {} }
  await expect(makePlan(fakeActor({}), request)).rejects.toThrow('the key was read')
  await expect(makePlan(fakeActor({ lacks: 'Sys.Modify' }), request)).rejects.toMatchObject({ code: 'bad-input' })
})
