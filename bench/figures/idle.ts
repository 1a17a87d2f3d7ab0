import { peakMib, cpuSecondsUsed } from '../process-load.ts'
import { resultWithMaximum, type Benchmark } from '../result.ts'
import { saveTenSchedules } from '../schedules.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { serveTenWebPages } from '../web-pages.ts'
import { withSimulator } from '../world.ts'
import { launchBrowser, openSignedInContext } from './web.ts'

const minute = 60_000
const wait = (ms: number) => new Promise((done) => setTimeout(done, ms))

/** Some data is only polled every ten minutes, so a shorter window would miss it or overweight it. */
const measuredMin = 10

/** Measures CPU time without an open page, while little happens in the cluster. */
const quiet = (figure: string, scenario: string, bound: number): Benchmark => ({
  figures: [figure],
  run: () =>
    withSimulator(scenario, async (simulator) => {
      const steward = await startSteward(simulator)
      await waitForInitialScan(steward)
      if (scenario === 'home-lab') await saveTenSchedules(steward)
      const pages = scenario === 'home-lab' ? await serveTenWebPages(steward) : null
      await wait(2 * minute)
      const before = cpuSecondsUsed(steward.pid)
      await wait(measuredMin * minute)
      const perMinute = (cpuSecondsUsed(steward.pid) - before) / measuredMin
      await steward.stop()
      pages?.close()
      return [resultWithMaximum(figure, perMinute, bound, 's/min')]
    }),
})

export const smallIdleCpuBenchmark = quiet('cpu.quiet-15', 'home-lab', 0.3)
export const largeIdleCpuBenchmark = quiet('cpu.quiet-5000', 'large', 2)

/**
 * With one browser on a home lab's overview, measures the peak memory of the first five minutes, and the requests to
 * PVE in the five minutes after the initial scan.
 */
export const homeLabMemoryBenchmark: Benchmark = {
  figures: ['memory.small-mib', 'pve.requests-open-overview'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const steward = await startSteward(simulator, { stored: ['cluster'] })
      const start = Date.now()
      await saveTenSchedules(steward)
      const browser = await launchBrowser()
      try {
        const page = await openSignedInContext(browser, steward.url, await steward.cookie())
        await page.goto(`${steward.url}/c/cluster`)
        await page.getByRole('heading', { level: 1 }).waitFor()
        const requestsAt = async (minutes: number) => {
          await wait(start + minutes * minute - Date.now())
          return (await simulator.ask<{ total: number }>('/requests')).total
        }
        const before = await requestsAt(2)
        await wait(start + 5 * minute - Date.now())
        const peak = peakMib(steward.pid)
        return [
          resultWithMaximum('memory.small-mib', peak, 192, 'MiB'),
          resultWithMaximum('pve.requests-open-overview', ((await requestsAt(7)) - before) / 5, 80, '1/min'),
        ]
      } finally {
        await browser.close()
        await steward.stop()
      }
    }),
}
