import { fitsViewportWidth, onEveryRoute, accessibilityViolations, smallTouchTargets } from '../every-route.ts'
import { waitForOfflineCache } from '../offline-cache.ts'
import { noProblemsHeadline, expect, test } from '../world.ts'

test.use({ serviceWorkers: 'allow' })

test.setTimeout(600_000)

test('a quick check on the phone: overview, a guest, and back', { tag: '@main' }, async ({ page, signIn }) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await page.getByRole('navigation').getByRole('link', { name: 'Guests' }).last().tap()
  await page.getByRole('link', { name: 'jellyfin' }).first().tap()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('jellyfin')
  await page.goBack()
  await expect(page.getByRole('link', { name: 'jellyfin' }).first()).toBeVisible()
  // Meanwhile, the phone has killed the installed app.
  await page.addInitScript(() => {
    const real = matchMedia
    globalThis.matchMedia = (query) => real(query.includes('standalone') ? 'all' : query)
  })
  await page.goto('/')
  await expect(page).toHaveURL(/\/guests/)
})

test('axe finds nothing serious, nothing is wider than the screen, and a finger hits each control', async ({
  page,
  signIn,
}) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await onEveryRoute(page, async (route) => {
    expect(await accessibilityViolations(page), route).toEqual([])
    expect(await fitsViewportWidth(page), route).toBe(true)
    expect.soft(await smallTouchTargets(page), route).toEqual([])
  })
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
  await page.getByRole('navigation').getByRole('link', { name: 'Guests' }).last().tap()
  await expect(page.getByRole('link', { name: 'jellyfin' }).first()).toBeVisible()
  await expect(page.getByText(/^Steward unreachable for/)).toBeVisible({ timeout: 60_000 })
})
