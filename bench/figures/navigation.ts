import type { Page } from '@playwright/test'
import { trackPendingRequests } from '../../e2e/follow-requests.ts'
import { fillRouteParams, homeLabRouteParams, routes } from '../../e2e/routes.ts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { withSimulator } from '../world.ts'
import { launchBrowser, openSignedInContext } from './web.ts'

const delayMs = 300
/** The time that a user takes between hovering over a link and clicking it. */
const aimMs = 400
const rounds = 5

function withPage<Result>(
  scenario: string,
  args: readonly string[],
  use: (open: () => Promise<Page>, url: string) => Promise<Result>,
) {
  return withSimulator(
    scenario,
    async (simulator) => {
      const steward = await startSteward(simulator)
      await waitForInitialScan(steward)
      const browser = await launchBrowser()
      try {
        const cookie = await steward.cookie()
        return await use(() => openSignedInContext(browser, steward.url, cookie), steward.url)
      } finally {
        await browser.close()
        await steward.stop()
      }
    },
    args,
  )
}

/** Measures in the page how long it takes until the tab is selected and its first section appears. */
const pressAndWait = (href: string) => `new Promise((done) => {
  const begin = performance.now()
  const look = () =>
    document.querySelector('[data-tabs] a[aria-current][href="${href}"]') && document.querySelector('main section h2')
      ? requestAnimationFrame(() => done(performance.now() - begin))
      : setTimeout(look)
  document.querySelector('main a[href="${href}"]').click()
  look()
})`

const presses = [
  ['/c/cluster', '/c/cluster/guests/103'],
  ['/c/cluster', '/c/cluster/nodes/alder'],
  ['/c/cluster/guests/103', '/c/cluster/guests/103/hardware'],
  ['/c/cluster/nodes/alder', '/c/cluster/nodes/alder/network'],
] as const

/** Measures the slowest of four clicks on links, each with an empty HTTP cache and a slow network. */
export const navigationBenchmark: Benchmark = {
  figures: ['web.navigation-ratio'],
  run: () =>
    withPage('home-lab', [], async (open, url) => {
      const medians: number[] = []
      for (const [from, to] of presses) {
        const times: number[] = []
        for (let round = 0; round < rounds; round += 1) {
          const page = await open()
          await page.goto(`${url}${from}`)
          const link = page.locator(`main a[href="${to}"]`).first()
          await link.waitFor()
          const devtools = await page.context().newCDPSession(page)
          await devtools.send('Network.enable')
          await devtools.send('Network.emulateNetworkConditions', {
            offline: false,
            latency: delayMs,
            downloadThroughput: -1,
            uploadThroughput: -1,
          })
          // The user looks at the page first.
          await page.mouse.move(700, 5)
          await page.waitForTimeout(3000)
          await link.hover()
          await page.waitForTimeout(aimMs)
          times.push(await page.evaluate<number>(pressAndWait(to)))
          await page.context().close()
        }
        console.error(`${to}: ${Math.round(median(times))} ms`)
        medians.push(median(times))
      }
      return [resultWithMaximum('web.navigation-ratio', Math.max(...medians) / delayMs, 0.5)]
    }),
}

const sumOfShifts = `new Promise((done) => {
  new PerformanceObserver((list) => done(list.getEntries().reduce((sum, { value }) => sum + value, 0)))
    .observe({ type: 'layout-shift', buffered: true })
  setTimeout(done, 100, 0)
})`

/** Measures layout shift on all cluster and settings pages, each loaded by its URL. */
export const layoutShiftBenchmark: Benchmark = {
  figures: ['web.layout-shift'],
  run: () =>
    withPage('home-lab', [], async (open, url) => {
      const page = await open()
      const loaded = trackPendingRequests(page)
      const shifts: number[] = []
      for (const route of routes.filter(
        (candidate) => /^\/(c\/|settings)/.test(candidate) && !candidate.includes('{task}'),
      )) {
        await page.goto(`${url}${fillRouteParams(route, { ...homeLabRouteParams, cluster: 'cluster' })}`)
        await page.getByRole('heading', { level: 1 }).waitFor()
        await loaded()
        await page.waitForTimeout(500)
        const shift = await page.evaluate<number>(sumOfShifts)
        if (shift > 0.01) console.error(`${route}: ${shift.toFixed(3)}`)
        shifts.push(shift)
      }
      return [resultWithMaximum('web.layout-shift', Math.max(...shifts), 0.05)]
    }),
}

/** Counts the PVE calls of a guest's page. Each browser request under `/pve/` is one call. */
const callsOfGuestPage = (scenario: string, args: readonly string[]) =>
  withPage(scenario, args, async (open, url) => {
    const page = await open()
    const loaded = trackPendingRequests(page)
    const { rows }: { rows: { id: string; kind: string; state: string }[] } = await (
      await page.request.get(`${url}/api/clusters/cluster/guests`)
    ).json()
    const guest = rows.find(({ kind, state }) => kind === 'qemu' && state === 'running')
    let calls = 0
    page.on('request', (request) => {
      if (request.url().includes('/pve/')) calls += 1
    })
    await page.goto(`${url}/c/cluster/guests/${guest?.id}`)
    await page.getByRole('heading', { level: 1 }).waitFor()
    await loaded()
    await page.waitForTimeout(2000)
    return calls
  })

export const guestPageCallsBenchmark: Benchmark = {
  figures: ['web.guest-page-calls'],
  async run() {
    const calls = [await callsOfGuestPage('home-lab', []), await callsOfGuestPage('large', ['--guests', '60'])]
    console.error(`with 3 and with many nodes: ${calls.join(', ')}`)
    return [resultWithMaximum('web.guest-page-calls', Math.max(...calls), 8, 'calls')]
  },
}
