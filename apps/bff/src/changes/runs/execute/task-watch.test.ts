import type { PveApi } from '@steward/pve-client'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createTaskWatch } from './task-watch.ts'

test.each([
  { count: 1, endsAt: 30, knownAfter: 50 },
  { count: 1, endsAt: 300, knownAfter: 100 },
  { count: 4, endsAt: 700, knownAfter: 200 },
  { count: 4, endsAt: 2400, knownAfter: 300 },
  { count: 1, endsAt: 3800, knownAfter: 300 },
  { count: 1, endsAt: 15_000, knownAfter: 1000 },
  { count: 4, endsAt: 10_000, knownAfter: 2000 },
  { count: 40, endsAt: 10_000, knownAfter: 2000 },
])(
  'the ends of $count tasks after $endsAt ms are known within $knownAfter ms, and old tasks share their requests',
  async ({ count, endsAt, knownAfter }) => {
    vi.useFakeTimers({ now: 0 })
    onTestFinished(() => void vi.useRealTimers())
    const requestedAt: number[] = []
    const upids = Array.from({ length: count }, (_, at) => `UPID:alder:0000ABCD:00001234:00000000:qmstop:${at}:a@pve:`)
    const ended = () => Date.now() >= endsAt
    const call = async (name: string) => {
      requestedAt.push(Date.now())
      return name === 'clusterTasks'
        ? { data: upids.map((upid) => ({ upid, ...(ended() && { status: 'OK' }) })) }
        : { data: ended() ? { status: 'stopped', exitstatus: 'OK' } : { status: 'running' } }
    }
    // The watch reads only tasks.
    const api = () => ({ call }) as unknown as PveApi
    const watch = createTaskWatch({
      now: Date.now,
      monotonic: Date.now,
      sleep: (ms) => new Promise((done) => setTimeout(done, ms)),
    })
    const waits = upids.map((upid) =>
      watch.wait('a', upid, { api, cancelled: () => false }).then((end) => ({ end, at: Date.now() })),
    )
    await vi.runAllTimersAsync()
    const seen = await Promise.all(waits)
    expect(new Set(seen.map(({ end }) => end !== 'cancelled' && end.outcome === 'ok'))).toEqual(new Set([true]))
    expect(Math.max(...seen.map(({ at }) => at))).toBeLessThanOrEqual(endsAt + knownAfter)
    const [oldFrom, earlyRequests] = count === 1 ? [8000, 35] : [2500, 17]
    expect(requestedAt.filter((at) => at > oldFrom).length).toBeLessThanOrEqual(9)
    expect(requestedAt.length).toBeLessThanOrEqual(Math.min(count, 16) * earlyRequests + 9)
  },
)
