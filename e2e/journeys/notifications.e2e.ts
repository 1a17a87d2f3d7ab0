import { createECDH, randomBytes } from 'node:crypto'
import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { navigate } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
  test('an admin adds a notification target, tests it, and replaces it by a heartbeat that Steward calls', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/settings')
    await page.getByRole('main').getByRole('link', { name: 'Notifications', exact: true }).click()
    await expect(page.getByText('No notification target')).toBeVisible()
    await page.getByLabel('Service', { exact: true }).selectOption('ntfy')
    await page.getByLabel('Topic').fill('home-lab')
    await page.getByLabel('Token').fill('tk_secret_token')
    await page.getByRole('combobox', { name: 'Areas' }).selectOption('selected only')
    await page.getByRole('group', { name: 'Areas' }).getByLabel('storage').check()
    await page.getByLabel('Only guests with a tag').fill('media')
    await expect(page.getByLabel('Quiet hours')).toBeChecked()
    await page.getByRole('button', { name: 'Send test' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'Sent.' })).toContainText('200 ok')
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Save' }).click()

    const row = page.getByRole('table', { name: 'Notification targets' }).getByRole('row', { name: /ntfy/ })
    await expect(row).toContainText('critical problems and warnings')
    await expect(row).toContainText('limited to clusters, areas or tags')
    expect(await fitsViewportWidth(page)).toBe(true)
    await row.getByRole('link').click()
    await expect(page.getByLabel('Topic')).toHaveValue('home-lab')
    await expect(page.getByLabel('Token')).toHaveValue('')
    await expect(page.getByLabel('From', { exact: true })).toHaveValue('22:00')
    await expect(page.getByRole('group', { name: 'Areas' }).getByLabel('storage')).toBeChecked()
    await expect(page.getByLabel('Only guests with a tag')).toHaveValue('media')
    await page.getByRole('button', { name: 'Remove' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click()
    await expect(page.getByText('No notification target')).toBeVisible()

    await navigate(page, '/settings/notifications/new')
    await page.getByLabel('Service', { exact: true }).selectOption('heartbeat')
    await expect(page.getByLabel('Quiet hours')).toBeHidden()
    await page.getByLabel('URL').fill('https://hc-ping.com/3f0c2a7e')
    await page.getByRole('button', { name: 'Send test' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'Sent.' })).toContainText('200 OK')
    await page.getByRole('button', { name: 'Save' }).click()
    const heartbeat = page.getByRole('table', { name: 'Notification targets' }).getByRole('row', { name: /Heartbeat/ })
    await expect(heartbeat).toContainText('every 5 minutes')
    await expect(heartbeat).toContainText('200 OK', { timeout: 20_000 })
  })

  test('PVE sends its own notifications to Steward after one run', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/settings/notifications')
    await page.getByRole('link', { name: 'Set up' }).click()
    await expect(page.getByLabel('URL of Steward')).toHaveValue(/\/api\/clusters\/home-lab\/pve-notifications$/)
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: 'Send PVE notifications to Steward' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('PVE now sends its notifications to Steward', {
      timeout: 60_000,
    })
    await navigate(page, '/settings/notifications')
    const row = page.getByRole('table', { name: 'Notifications from PVE' }).getByRole('row').last()
    await expect(row).toContainText('Test notification')
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
  })
})

test.describe('with a service worker', () => {
  test.use({ serviceWorkers: 'allow' })

  test('a browser is set up, and shows what is pushed to it', async ({ page, openSignedIn, server }) => {
    const context = page.context()
    await context.grantPermissions(['notifications'])
    // No push service is reachable from the tests, so its subscription is faked. Everything else is the real browser.
    const subscription = {
      endpoint: 'https://push.example.org/send/abc',
      keys: {
        p256dh: createECDH('prime256v1').generateKeys('base64url'),
        auth: randomBytes(16).toString('base64url'),
      },
    }
    await page.addInitScript((made) => {
      const own: PushSubscription = Object.create(PushSubscription.prototype)
      PushManager.prototype.subscribe = async () => Object.assign(own, { toJSON: () => made })
    }, subscription)
    await openSignedIn(page, '/settings/notifications/new')
    await page.getByLabel('Service', { exact: true }).selectOption('push')
    await page.getByRole('button', { name: 'Allow in this browser' }).click()
    await expect(page.getByText('Allowed in this browser')).toBeVisible()
    await page.getByRole('button', { name: 'Send test' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'Sent.' })).toContainText('200')
    await page.getByRole('button', { name: 'Save' }).click()
    await expect(page.getByRole('table', { name: 'Notification targets' })).toContainText('root@pam, Linux')

    // A headless browser cannot display notifications.
    const [worker] = context.serviceWorkers()
    await worker?.evaluate(() => {
      ServiceWorkerRegistration.prototype.showNotification = async (title, options) =>
        void Reflect.set(globalThis, 'shown', [title, options?.data.link])
    })
    const devtools = await context.newCDPSession(page)
    const registered = new Promise<string>((done) =>
      devtools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations }) => {
        const [first] = registrations
        if (first) done(first.registrationId)
      }),
    )
    await devtools.send('ServiceWorker.enable')
    const link = `${server.url}/c/home-lab/findings`
    await devtools.send('ServiceWorker.deliverPushMessage', {
      origin: server.url,
      registrationId: await registered,
      data: JSON.stringify({ title: 'cedar is offline', body: 'Cluster: home', link, tag: link, isLoud: true }),
    })
    await expect
      .poll(() => worker?.evaluate(() => Reflect.get(globalThis, 'shown')))
      .toEqual(['cedar is offline', link])
  })
})

test.describe('a cluster that had problems before it was connected', () => {
  test.use({ scenario: 'neglected' })

  test('says what is held back and until when, why the rest was not sent, and sends it on request', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/settings/notifications/new')
    await page.getByLabel('Service', { exact: true }).selectOption('ntfy')
    await page.getByLabel('Topic').fill('home-lab')
    // At night only the critical problem would be sent.
    await page.getByLabel('Quiet hours').uncheck()
    await page.getByRole('button', { name: 'Save' }).click()

    const unsent = page.getByRole('region', { name: 'Problems not sent' })
    const held = unsent.getByRole('status')
    await expect(held).toContainText(/neglected: \d+ problems? held back until .*\d\d:\d\d/, { timeout: 60_000 })
    await expect(unsent.getByText(/^\d+ problems: less severe than selected$/)).toBeVisible()
    await unsent.getByText(/^\d+ problems?: held back until/).click()
    // On a busy machine, reading the guests one by one takes a while.
    await expect(unsent.getByRole('link', { name: 'old-shop: disk cache is unsafe' })).toBeVisible({ timeout: 60_000 })
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])

    await unsent.getByRole('button', { name: 'Send now' }).press('Enter')
    await expect(held).toContainText('no problems held back')
    await expect(unsent.getByRole('button', { name: 'Send now' })).toBeFocused()
    await expect(page.getByRole('table', { name: 'Sent notifications' })).toContainText(/\d+ problems/, {
      timeout: 30_000,
    })
  })
})
