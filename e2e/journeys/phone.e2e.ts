import { fitsViewportWidth } from '../page-checks.ts'
import { waitForOfflineCache } from '../offline-cache.ts'
import { inGuestList, inMainMenu } from '../locators.ts'
import { noProblemsHeadline, expect, phone, test } from '../world.ts'

test.use({ ...phone, serviceWorkers: 'allow' })

test('a quick check on the phone: overview, a guest, and back', { tag: '@main' }, async ({ page, signIn }) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await inMainMenu(page, 'Guests').tap()
  await inGuestList(page, 'jellyfin').tap()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('jellyfin')
  await page.goBack()
  await expect(inGuestList(page, 'jellyfin')).toBeVisible()
  // Meanwhile, the phone has killed the installed app.
  await page.addInitScript(() => {
    const real = matchMedia
    globalThis.matchMedia = (query) => real(query.includes('standalone') ? 'all' : query)
  })
  await page.goto('/')
  await expect(page).toHaveURL(/\/guests/)
})

test.describe('a hung shutdown', () => {
  test.use({ scenario: 'hung-shutdown', viewport: { width: 360, height: 740 } })

  test('from opening the app to a rescued guest in two taps', async ({ page, signIn }) => {
    await signIn(page)
    await page
      .getByRole('button', { name: /^Force stop.* web\b/ })
      .first()
      .tap()
    await page.getByRole('dialog').getByRole('button', { name: 'Force stop web' }).tap()
    await expect(page.getByRole('region', { name: 'Running changes' })).toContainText('Force stop web Done')
    expect(await fitsViewportWidth(page)).toBe(true)
  })
})

test('without a connection the app opens with what it saw last, and says how old it is', async ({
  page,
  signIn,
  context,
}) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await waitForOfflineCache(page)
  await context.setOffline(true)
  await page.goto('/')
  await inMainMenu(page, 'Guests').tap()
  await expect(inGuestList(page, 'jellyfin')).toBeVisible()
  await expect(page.getByText(/^Steward unreachable for/)).toBeVisible({ timeout: 60_000 })
})
