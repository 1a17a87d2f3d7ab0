import type { Page } from '@playwright/test'
import { trackPendingRequests } from '../follow-requests.ts'
import { collectPageErrors } from '../page-errors.ts'
import { noProblemsHeadline, expect, test } from '../world.ts'

// Playwright disables the back/forward cache in the browsers that it starts, but real users have it. As options of the
// test, these would start another worker, with its own server and simulator.
test.use({
  async page({ playwright, launchOptions }, use) {
    await using browser = await playwright.chromium.launch({
      ...launchOptions,
      ignoreDefaultArgs: ['--disable-back-forward-cache'],
      // The headless shell only has the cache with this flag.
      args: [...(launchOptions.args ?? []), '--enable-bfcache'],
    })
    const page = await browser.newPage()
    const errors = collectPageErrors(page)
    await use(page)
    expect(errors).toEqual([])
  },
})

const isAlive = (page: Page) => expect(page.getByTitle(/^Data updated/)).toContainText(/just now|\d+\ss ago/)

test('after opening eight URLs in one tab and going back, each page is still live, and a console reconnects', async ({
  page,
  signIn,
  simulator,
}) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  const home = page.url()
  const addresses = ['nodes', 'nodes/alder', 'storage', 'activity', 'findings', 'guests', 'guests/105', 'cluster']
  const loaded = trackPendingRequests(page)
  for (const address of addresses) {
    await page.goto(`${home}/${address}`)
    await isAlive(page)
    // Chromium does not keep a page that is left while much of it is still being downloaded.
    await loaded()
    await page.evaluate(() => (document.documentElement.dataset['stays'] = 'in memory'))
  }
  for (const [address, state] of [
    ['guests/105', 'stopped'],
    ['guests', 'running'],
  ] as const) {
    await page.evaluate(() => history.back())
    await expect(page).toHaveURL(`${home}/${address}`)
    // The page was not loaded again.
    await expect(page.locator('html')).toHaveAttribute('data-stays', 'in memory')
    await isAlive(page)
    await simulator.event('guest-set', { vmid: 105, state })
    const row = address === 'guests' ? page.getByRole('row').filter({ hasText: 'nextcloud' }) : page.getByRole('main')
    await expect(row.getByText(state).first()).toBeVisible()
  }

  await page.goto(`${home}/guests/105/console`)
  const connected = page.getByRole('status').filter({ hasText: 'connected' })
  await expect(connected).toBeVisible()
  await page.goto(`${home}/nodes`)
  await isAlive(page)
  await page.evaluate(() => history.back())
  await expect(page).toHaveURL(`${home}/guests/105/console`)
  await expect(connected).toBeVisible()
})
