import { expect, test } from 'vitest'
import { fakeActor, type ActorSetUp } from '../../changes/runs/testing/fake-actor.ts'
import { createRestoreTestResults } from './results.ts'

test.each<[ActorSetUp & { since?: number }, string]>([
  [{}, 'png'],
  [{ lacks: 'VM.Backup' }, 'not-found'],
  [{ seesGuest: false }, 'not-found'],
  [{ since: 101 }, 'not-found'],
])('a screenshot needs access to the contents of the same guest: %j', async ({ since = 0, ...setUp }, expected) => {
  const results = createRestoreTestResults({
    clock: { now: () => 0 },
    store: { list: async () => [{ id: 1, vmid: 101, at: 100 }], screenshot: async () => 'png' },
    executor: { all: () => [] },
    token: { isSetUp() {} },
  } as never)
  const viewer = fakeActor(setUp)
  Object.assign(viewer.clusterView, { originOf: () => ({ since }) })
  expect(await results.screenshot(viewer, 1).catch(({ code }) => code)).toBe(expected)
})
