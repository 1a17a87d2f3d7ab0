import type { PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { createTaskWatch } from './task-watch.ts'

test.each([
  { count: 1, endsAt: 5000, knownAfter: 2000 },
  { count: 4, endsAt: 5000, knownAfter: 2000 },
  { count: 40, endsAt: 5000, knownAfter: 2000 },
  { count: 4, endsAt: 700, knownAfter: 500 },
  { count: 4, endsAt: 2500, knownAfter: 1000 },
])(
  'the ends of $count tasks after $endsAt ms are known within $knownAfter ms, with one request per poll',
  async ({ count, endsAt, knownAfter }) => {
    let now = 0
    let requests = 0
    const upids = Array.from({ length: count }, (_, at) => `UPID:alder:0000ABCD:00001234:00000000:qmstop:${at}:a@pve:`)
    const ended = () => now >= endsAt
    const call = async (name: string) => {
      requests += 1
      return name === 'clusterTasks'
        ? { data: upids.map((upid) => ({ upid, ...(ended() && { status: 'OK' }) })) }
        : { data: ended() ? { status: 'stopped', exitstatus: 'OK' } : { status: 'running' } }
    }
    // The watch reads only tasks.
    const api = () => ({ call }) as unknown as PveApi
    const watch = createTaskWatch({
      now: () => now,
      monotonic: () => now,
      async sleep(ms) {
        now += ms
      },
    })
    const seen = await Promise.all(
      upids.map((upid) => watch.wait('a', upid, { api, cancelled: () => false }).then((end) => ({ end, at: now }))),
    )
    expect(seen.every(({ end }) => end !== 'cancelled' && end.outcome === 'ok')).toBe(true)
    expect(Math.max(...seen.map(({ at }) => at))).toBeLessThanOrEqual(endsAt + knownAfter)
    expect(requests).toBeLessThanOrEqual(9)
  },
)
