import { waitForOfflineCache } from '../offline-cache.ts'
import { inGuestList, inMainMenu } from '../locators.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, noProblemsHeadline, phone, signInByApi, skippingTime, test } from '../world.ts'

test.use(phone)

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
    const details = Promise.withResolvers<void>()
    await page.route('**/assets/*.js', async (route) => {
      const response = await route.fetch()
      if (/ as HeadlineProblemDetails\b/.test(await response.text())) await details.promise
      await route.fulfill({ response })
    })
    await signIn(page)
    // On a slow connection, no button appears in a place that it will have to leave.
    await expect(page.getByRole('heading', { level: 1 })).toContainText('hangs')
    await expect(page.getByRole('button', { name: /^Force stop/ })).toHaveCount(1)
    details.resolve()
    await page
      .getByRole('button', { name: /^Force stop.* web\b/ })
      .first()
      .tap()
    await page.getByRole('dialog').getByRole('button', { name: 'Force stop web' }).tap()
    await expect(page.getByRole('region', { name: 'Running changes' })).toContainText('Force stop web Done')
    expect(await fitsViewportWidth(page)).toBe(true)
  })
})

test.describe('without a connection', () => {
  test.use({ serviceWorkers: 'allow' })

  test('the app opens with what it saw last, and says how old it is', async ({ page, signIn, context }) => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    await waitForOfflineCache(page)
    await context.setOffline(true)
    await page.goto('/')
    await inMainMenu(page, 'Guests').tap()
    await expect(inGuestList(page, 'jellyfin')).toBeVisible()
    await expect(page.getByText(/^Steward unreachable for/)).toBeVisible({ timeout: 60_000 })
  })
})

test.describe('in a healthy cluster', () => {
  test.use({ scenario: 'healthy' })

  inOneWorld(() => {
    test('from the headline of a service that is down to a web page that answers in two taps', async ({
      page,
      simulator,
      openSignedIn,
    }) => {
      const post = async (path: string, data: object) =>
        (await page.request.post(`/api${path}`, { headers: { 'x-steward': '1' }, data })).json()
      const watches = [{ cluster: 'healthy', kind: 'guest', id: '105' }]
      const tile = { id: 'tile000000000000', name: 'Photos', picture: 'film', photo: null, help: '', watches }
      const board = { name: 'Home', locale: 'en', notices: [], tiles: [{ ...tile, isCaredFor: false, actions: [] }] }
      const tileState = async () => (await post('/boards/preview', board)).tiles[0].state
      await signInByApi(page, simulator)
      await simulator.event('guest-service-crash', { vmid: 105 })
      const link = { runbook: 'guest-web-page', input: { vmid: 105, url: 'http://photos.home.arpa/' } }
      const { hash } = await post('/clusters/healthy/runs/plan', link)
      await post('/clusters/healthy/runs', { ...link, hash, key: 'confirm-photos' })
      await skippingTime(expect.poll(tileState, { timeout: 60_000 }).toBe('broken'))

      await openSignedIn(page, '/c/healthy')
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('photos runs, but its web page answers 502')
      await expect(page.getByRole('link', { name: 'Console' })).toBeInViewport()
      await page.getByRole('button', { name: 'Reboot photos' }).tap()
      await page.getByRole('dialog').getByRole('button', { name: 'Reboot photos' }).tap()
      await expect(page.getByRole('region', { name: 'Running changes' })).toContainText('Reboot photos Done')
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
      await expect.poll(tileState).toBe('works')
    })

    test('when a node dies during a migration, the change asks for a decision, says where the guest is, and links to the node', async ({
      page,
      openSignedIn,
      simulator,
    }) => {
      await openSignedIn(page, '/c/healthy/nodes/beech')
      await page.getByRole('button', { name: 'More actions: beech' }).tap()
      await page.getByRole('menuitem', { name: 'Migrate all guests' }).tap()
      await page.getByRole('button', { name: /^Migrate all guests/ }).tap()
      await expect(page).toHaveURL(/runs\/\d+$/)
      await simulator.event('node-power-off', { node: 'beech' })
      const guests = page.getByRole('region', { name: 'Where the guests are now' })
      await skippingTime(
        expect(guests).toContainText('files is still on beech, which is offline', { timeout: 100_000 }),
      )
      expect(await fitsViewportWidth(page)).toBe(true)
      expect(await accessibilityViolations(page)).toEqual([])
      await guests.getByRole('link', { name: 'Recover the guests of beech' }).tap()
      await expect(page.getByRole('link', { name: 'Remove from cluster' })).toBeVisible()
    })
  })
})
