import { chromium, type Browser } from '@playwright/test'
import { findBrowser } from '../../e2e/find-browser.ts'
import { followRequests } from '../../e2e/follow-requests.ts'
import { entryKib, pageKib, sizeBounds } from '../../e2e/page-sizes.ts'
import { atMost, median, type Benchmark } from '../figure.ts'
import { startSteward } from '../steward-process.ts'
import { untilLookedAt } from '../until-looked-at.ts'
import { withWorld } from '../world.ts'

/** Measures the bytes transferred until the first paint, until the overview is complete, and for a board. */
export const webSize: Benchmark = {
  figures: ['web.entry-gzip-kib', 'web.overview-gzip-kib', 'board.gzip-kib'],
  run: () =>
    withWorld('home-lab', async (simulator) => {
      const steward = await startSteward(simulator)
      const browser = await launch()
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
        const loaded = followRequests(page)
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
          atMost('web.entry-gzip-kib', await entryKib(steward.url), sizeBounds.entry, 'KiB'),
          atMost('web.overview-gzip-kib', overview, sizeBounds.overview, 'KiB'),
          atMost('board.gzip-kib', board, sizeBounds.board, 'KiB'),
        ]
      } finally {
        await browser.close()
        await steward.stop()
      }
    }),
}

/** Compares opening and filtering the guest list with 5,000 guests and with 50. */
export const webList: Benchmark = {
  figures: ['web.list-5000-ratio'],
  async run() {
    const many = await listTimes('large', [])
    const few = await listTimes('large', ['--guests', '50'])
    return [atMost('web.list-5000-ratio', median(many) / median(few), 1.5)]
  },
}

const pressAndWait = `new Promise((done) => {
  const begin = performance.now()
  new MutationObserver((_, observer) => {
    if (!document.querySelector('main input')) return
    observer.disconnect()
    requestAnimationFrame(() => done(performance.now() - begin))
  }).observe(document.body, { childList: true, subtree: true })
  ;[...document.querySelectorAll('main a, main button')].find((one) => one.textContent.trim().startsWith('Edit')).click()
})`

/** Measures the time from clicking "Edit" in a guest's hardware list until a field accepts input. */
export const formOpen: Benchmark = {
  figures: ['form.open-ms'],
  run: () =>
    withWorld('healthy', async (simulator) => {
      const steward = await startSteward(simulator)
      const browser = await launch()
      const times: number[] = []
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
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
      return [atMost('form.open-ms', median(times), null, 'ms')]
    }),
}

const listTimes = (scenario: string, args: readonly string[]) =>
  withWorld(
    scenario,
    async (simulator) => {
      const steward = await startSteward(simulator)
      // The initial scan of 5,000 guests keeps the server and the simulator busy, and has its own benchmark.
      await untilLookedAt(steward)
      const browser = await launch()
      const times: number[] = []
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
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

export function launch(): Promise<Browser> {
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

export async function signedIn(browser: Browser, url: string, cookie: string) {
  const context = await browser.newContext({ locale: 'en-GB', viewport: { width: 1440, height: 900 } })
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, url }])
  return context.newPage()
}
