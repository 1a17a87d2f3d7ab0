import { resultWithMaximum, type Benchmark } from '../result.ts'
import { dailySnapshotAt } from '../schedules.ts'

const dayMs = 86_400_000
/** With longer steps, readings would be late, and so fewer. */
const stepMs = 1000

/**
 * Counts every request to PVE in a day of the home lab without a browser, with its nightly backups, ten schedules and
 * the saving of settings. The day passes on the held clock of the server's tests, so the machine's speed has no effect.
 */
export const dailyRequestsBenchmark: Benchmark = {
  figures: ['pve.requests-per-minute'],
  async run() {
    // These start a timer and watch all I/O of the process, which would disturb the timed benchmarks.
    const { openWorld, params } = await import('../../apps/bff/src/changes/runs/testing/world.ts')
    const { finishWork } = await import('../../apps/bff/src/testing/idle.ts')
    const { advanceAll } = await import('../../apps/bff/src/testing/time.ts')
    const world = await openWorld('home-lab', 1)
    const { simulator, steward, root } = world
    const countRequests = async () => (await simulator.ask<{ total: number }>('/requests')).total
    try {
      await simulator.event('backup-jobs-schedule')
      for (let index = 0; index < 10; index += 1) {
        const atMs = steward.clock.now() + (index + 3) * 3600_000
        const body = { ...dailySnapshotAt(101, atMs), key: String(index).repeat(32) }
        const { hash } = await root.call('planSchedule', { params, body })
        await root.call('saveSchedule', { params, body: { ...body, hash } })
      }
      const before = await countRequests()
      for (const endMs = steward.clock.now() + dayMs; steward.clock.now() < endMs; await finishWork())
        await advanceAll(stepMs)
      const perMinute = ((await countRequests()) - before) / (dayMs / 60_000)
      return [resultWithMaximum('pve.requests-per-minute', perMinute, 32, '1/min')]
    } finally {
      await world.end()
    }
  },
}
