import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'
import { launchBrowser, openSignedInContext } from './web.ts'

const scenarios = ['stale-locks', 'healthy', 'three-nodes-one-dead', 'home-lab', 'split']
/** The headlines of the overview while its lists load, and before it knows anything. */
const unknown = /^(Overview|Connecting|Checking)/

/**
 * Measures in a browser how long the demo takes from choosing another scenario to the first headline about its cluster.
 */
export const scenarioChangeBenchmark: Benchmark = {
  figures: ['demo.scenario-seconds'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const steward = await startSteward(simulator, { demo: true })
      const browser = await launchBrowser()
      const page = await openSignedInContext(browser, steward.url, await steward.cookie())
      await page.goto(steward.url)
      const seconds: number[] = []
      for (const scenario of scenarios) {
        const choice = page.getByLabel('Demo scenario')
        await choice.waitFor()
        const from = performance.now()
        await choice.selectOption(scenario)
        await page.waitForURL(`${steward.url}/c/${scenario}`, { waitUntil: 'commit' })
        await page.locator('h1').filter({ hasNotText: unknown }).waitFor()
        seconds.push((performance.now() - from) / 1000)
      }
      await browser.close()
      await steward.stop()
      return [resultWithMaximum('demo.scenario-seconds', median(seconds), 3, 's')]
    }),
}
