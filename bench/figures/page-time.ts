import type { Page } from '@playwright/test'
import type { SimulatorInfo } from '@steward/testing/start-simulator'
import { median } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { withSimulator } from '../world.ts'
import { launchBrowser, openSignedInContext } from './web.ts'

/** The time from entering the address until `interact` has ended. */
export const timePage = (world: object, path: string, interact: (page: Page) => Promise<void>): Promise<number> =>
  withSimulator('single-node', async (simulator) => {
    const ready = await simulator.ask<SimulatorInfo>('/world', { world })
    const steward = await startSteward({ ...simulator, ...ready })
    await waitForInitialScan(steward)
    const browser = await launchBrowser()
    try {
      const page = await openSignedInContext(browser, steward.url, await steward.cookie())
      const times: number[] = []
      // The first visit warms the HTTP cache and is not counted.
      for (let round = 0; round < 8; round += 1) {
        const start = performance.now()
        await page.goto(`${steward.url}/c/cluster/${path}`)
        await interact(page)
        if (round > 0) times.push(performance.now() - start)
        // The listing that this visit has asked for must not slow down the next one.
        await page.waitForTimeout(2000)
      }
      console.error(`${path}: ${Math.round(median(times))} ms`)
      return median(times)
    } finally {
      await browser.close()
      await steward.stop()
    }
  })
