import { expect, test } from 'vitest'
import { fakeActor } from '../runs/testing/fake-actor.ts'
import { createScheduleService } from './service.ts'

function serviceWith(cluster: string) {
  const definition = { action: { kind: 'shutdown', guests: { vmids: [101] } } }
  const recurring = { owner: 'ann', definition, paused: {}, results: [{ state: 'running' }] }
  const schedule = { id: 1, cluster, actor: { kind: 'token' }, recurring }
  return createScheduleService({ scheduler: { all: () => [schedule] }, monitor: { check() {} } } as never)
}

test('an administrator does not find the schedules of another cluster', async () => {
  await expect(serviceWith('office').remove(fakeActor({}), 1)).rejects.toMatchObject({ code: 'not-found' })
})

test('a schedule and its token are not removed during its run', async () => {
  await expect(serviceWith('home').remove(fakeActor({}), 1)).rejects.toMatchObject({ code: 'run-busy' })
})

test('an administrator cannot resume a schedule without the permission for its action', async () => {
  const admin = fakeActor({ lacks: 'VM.PowerMgmt' })
  await expect(serviceWith('home').setPaused(admin, 1, false)).rejects.toMatchObject({ code: 'forbidden' })
})
