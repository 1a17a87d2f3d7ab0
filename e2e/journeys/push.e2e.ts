import { createECDH, randomBytes } from 'node:crypto'
import { expect, test } from '../world.ts'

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
