import { atMost, type Benchmark } from '../figure.ts'
import { processorSec, residentMib } from '../process-load.ts'
import { startSteward } from '../steward-process.ts'
import { untilLookedAt } from '../until-looked-at.ts'
import { withWorld } from '../world.ts'
import { launch, signedIn } from './web.ts'

const minute = 60_000
const wait = (ms: number) => new Promise((done) => setTimeout(done, ms))

/** Some data are read every ten minutes only, so a shorter time would miss them or count them twice. */
const measuredMin = 10

/** Processor time without an open page, while little happens in the cluster. */
const quiet = (figure: string, scenario: string, bound: number): Benchmark => ({
  figures: [figure],
  run: () =>
    withWorld(scenario, async (simulator) => {
      const steward = await startSteward(simulator)
      await untilLookedAt(steward)
      await wait(2 * minute)
      const before = processorSec(steward.pid)
      await wait(measuredMin * minute)
      const perMinute = (processorSec(steward.pid) - before) / measuredMin
      await steward.stop()
      return [atMost(figure, perMinute, bound, 's/min')]
    }),
})

export const quietSmall = quiet('cpu.quiet-15', 'home-lab', 0.1)
export const quietLarge = quiet('cpu.quiet-5000', 'large', 2)

/** The memory of a small installation: one browser shows the overview of a home lab, a minute after the start. */
export const memorySmall: Benchmark = {
  figures: ['memory.small-mib'],
  run: () =>
    withWorld('home-lab', async (simulator) => {
      const steward = await startSteward(simulator)
      const start = Date.now()
      const browser = await launch()
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
        await page.goto(`${steward.url}/c/cluster`)
        await page.getByRole('heading', { level: 1 }).waitFor()
        await wait(start + minute - Date.now())
        return [atMost('memory.small-mib', residentMib(steward.pid), 120, 'MiB')]
      } finally {
        await browser.close()
        await steward.stop()
      }
    }),
}
