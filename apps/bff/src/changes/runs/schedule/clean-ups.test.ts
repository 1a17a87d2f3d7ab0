import { expect, test, vi } from 'vitest'
import { createCleanUps } from './clean-ups.ts'

test.each<[{ state?: string; day?: number; scheduled?: object[] }, number]>([
  [{}, 1],
  [{ state: 'running' }, 0],
  [{ state: 'needs-attention' }, 0],
  [{ day: 60 }, 0],
  [{ scheduled: [{ follows: 1 }] }, 0],
])(
  'a clean-up is scheduled once, and only for a run that has ended recently: %j',
  async ({ state = 'succeeded', day = 0, scheduled = [] }, count) => {
    const run = { id: 1, runbook: 'guest-update', state, input: { vmid: 101 }, facts: { readAt: 0 } }
    const scheduleCleanUp = vi.fn(async () => {})
    const cleanUps = createCleanUps({
      clock: { now: () => day * 86_400_000, monotonic: () => 0 },
      history: { awaitingCleanUp: async () => [run] },
      store: { find: async () => ({ record: run }) },
      service: { scheduleCleanUp },
      scheduler: { all: () => scheduled },
      credentials: { currentActorOf: async () => ({}) },
    } as never)
    await cleanUps.check()
    cleanUps.note()
    await cleanUps.check()
    expect(scheduleCleanUp).toHaveBeenCalledTimes(count)
  },
)
