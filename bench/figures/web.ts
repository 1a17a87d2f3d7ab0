import { chromium, type Browser } from '@playwright/test'
import { findBrowser } from '../../e2e/find-browser.ts'
import { trackPendingRequests } from '../../e2e/follow-requests.ts'
import { entryKib, pageKib, pageSizeLimitsKib } from '../../e2e/page-sizes.ts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { withSimulator } from '../world.ts'

/** Measures the bytes transferred until the first paint, until the overview is complete, and for a board. */
export const pageSizeBenchmark: Benchmark = {
  figures: ['web.entry-gzip-kib', 'web.overview-gzip-kib', 'board.gzip-kib'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const steward = await startSteward(simulator)
      const browser = await launchBrowser()
      try {
        const page = await openSignedInContext(browser, steward.url, await steward.cookie())
        const loaded = trackPendingRequests(page)
        const overview = await pageKib(page, '/index.html', async () => {
          await page.goto(`${steward.url}/c/cluster`)
          await page.getByRole('heading', { level: 1 }).waitFor()
          await loaded()
        })
        // A board loads the same files whether or not it is paired, because it has no lazy chunks.
        const board = await pageKib(page, '/board.html', async () => {
          await page.goto(`${steward.url}/board`)
          await page.getByRole('heading').waitFor()
        })
        return [
          resultWithMaximum('web.entry-gzip-kib', await entryKib(steward.url), pageSizeLimitsKib.entry, 'KiB'),
          resultWithMaximum('web.overview-gzip-kib', overview, pageSizeLimitsKib.overview, 'KiB'),
          resultWithMaximum('board.gzip-kib', board, pageSizeLimitsKib.board, 'KiB'),
        ]
      } finally {
        await browser.close()
        await steward.stop()
      }
    }),
}

/** Compares opening and filtering the guest list with 5,000 guests and with 50. */
export const guestListPageBenchmark: Benchmark = {
  figures: ['web.list-5000-ratio'],
  async run() {
    const many = await listTimes('large', [])
    const few = await listTimes('large', ['--guests', '50'])
    return [resultWithMaximum('web.list-5000-ratio', median(many) / median(few), 1.5)]
  },
}

const pressAndWait = `new Promise((done) => {
  const begin = performance.now()
  new MutationObserver((_, observer) => {
    if (!document.querySelector('main input')) return
    observer.disconnect()
    requestAnimationFrame(() => done(performance.now() - begin))
  }).observe(document.body, { childList: true, subtree: true })
  ;[...document.querySelectorAll('main a, main button')].find((link) => link.textContent.trim().startsWith('Edit')).click()
})`

/** Measures the time from clicking "Edit" in a guest's hardware list until a field accepts input. */
export const formOpenBenchmark: Benchmark = {
  figures: ['form.open-ms'],
  run: () =>
    withSimulator('healthy', async (simulator) => {
      const steward = await startSteward(simulator)
      const browser = await launchBrowser()
      const times: number[] = []
      try {
        const page = await openSignedInContext(browser, steward.url, await steward.cookie())
        for (let round = 0; round < 6; round += 1) {
          await page.goto(`${steward.url}/c/cluster/guests/101/hardware`)
          await page.getByRole('main').getByText('Edit', { exact: true }).first().hover()
          // A user takes about this long to click.
          await page.waitForTimeout(500)
          // Measured inside the page, because clicking and checking from outside take longer than opening the form.
          const opened = await page.evaluate<number>(pressAndWait)
          // The first visit warms the HTTP cache and is not counted.
          if (round > 0) times.push(opened)
        }
      } finally {
        await browser.close()
        await steward.stop()
      }
      return [resultWithMaximum('form.open-ms', median(times), null, 'ms')]
    }),
}

const listTimes = (scenario: string, args: readonly string[]) =>
  withSimulator(
    scenario,
    async (simulator) => {
      const steward = await startSteward(simulator)
      // The initial scan of 5,000 guests keeps the server and the simulator busy, and has its own benchmark.
      await waitForInitialScan(steward)
      const browser = await launchBrowser()
      const times: number[] = []
      try {
        const page = await openSignedInContext(browser, steward.url, await steward.cookie())
        // The first visit warms the HTTP cache and is not counted.
        for (let round = 0; round < 6; round += 1) {
          const start = performance.now()
          await page.goto(`${steward.url}/c/cluster/guests`)
          await page.getByRole('row').nth(1).waitFor()
          await page.getByRole('searchbox').fill('1')
          await page.waitForURL(/q=/)
          await page.getByRole('row').nth(1).waitFor()
          if (round > 0) times.push(performance.now() - start)
        }
      } finally {
        await browser.close()
        await steward.stop()
      }
      return times
    },
    args,
  )

export function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowser()
  return chromium.launch({
    ...(executablePath === null ? {} : { executablePath }),
    args: [
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  })
}

export async function openSignedInContext(browser: Browser, url: string, cookie: string) {
  const context = await browser.newContext({ locale: 'en-GB', viewport: { width: 1440, height: 900 } })
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, url }])
  return context.newPage()
}
