import type { Page } from '@playwright/test'
import { trackPendingRequests } from '../follow-requests.ts'
import { navigate } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, noProblemsHeadline, phone, test } from '../world.ts'

test.describe('a shutdown that the guest ignores', () => {
  test.use({ scenario: 'hung-shutdown', speed: 4 })

  test('is shown on the overview, explained on the guest, and can be ignored with a reason, or ended on a phone', async ({
    page,
    signIn,
  }) => {
    await signIn(page)
    // The shutdown of web is the first to hang, and may be the headline.
    const mail = page.getByRole('article').filter({ hasText: 'mail: reboot hangs' })
    await expect(mail).toBeVisible({ timeout: 90_000 })
    await expect(page.getByRole('heading', { level: 1 })).not.toHaveText(noProblemsHeadline)
    for (const name of ['mail', 'dns'])
      await expect(page.getByRole('article').getByRole('button', { name: `Force stop ${name}` })).toBeVisible()
    await mail.getByRole('heading').getByRole('button').click()
    await expect(page.getByText('Data used').first()).toBeVisible()
    await expect(page.getByText(/UPID:attic:.*shutdown|UPID:attic:.*reboot/).first()).toBeVisible()
    await mail.getByRole('button', { name: /^More actions/ }).click()
    await page.getByRole('menuitem', { name: 'Ignore' }).click()
    const ignore = page.getByRole('dialog').getByRole('button', { name: 'Ignore' })
    await ignore.click()
    await expect(page.getByText('Enter a reason')).toBeVisible()
    await page.getByLabel('Reason').fill('the owner is on the way')
    await ignore.click()
    await expect(page.getByRole('dialog')).toHaveCount(0)
    // An ignored problem leaves the list; the page of problems still shows it on request, with the reason.
    await expect(mail).toHaveCount(0)
    await navigate(page, '/c/hung-shutdown/findings?state=on-purpose')
    await mail.getByRole('heading').getByRole('button').click()
    await expect(page.getByText('the owner is on the way').first()).toBeVisible()

    await navigate(page, '/c/hung-shutdown/guests/101/diagnose')
    await expect(page.getByText('Guest ignores the shutdown request')).toBeVisible()
    await expect(page.getByText('--overrule-shutdown 1')).toBeVisible()
    await expect(page.getByText(/\brm .*\/var\/lock/)).toHaveCount(0)

    await page.setViewportSize(phone.viewport)
    await navigate(page, '/c/hung-shutdown')
    await page.getByRole('article').getByRole('button', { name: 'Force stop dns' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Force stop dns' }).click()
    await expect(
      page.getByRole('listitem').filter({ has: page.getByRole('link', { name: 'dns', exact: true }) }),
    ).toContainText('stopped')
  })
})

async function followLastMark(page: Page) {
  await page
    .getByRole('link', { name: /^\d+ problems?$/ })
    .last()
    .click({ timeout: 60_000 })
  await page.waitForURL('**/findings?id=*')
}

test.describe('a cluster that had problems before it was connected', () => {
  test.use({ scenario: 'neglected' })

  inOneWorld(() => {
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
      await expect(unsent.getByRole('link', { name: 'old-shop: disk cache is unsafe' })).toBeVisible({
        timeout: 60_000,
      })
      expect(await fitsViewportWidth(page)).toBe(true)
      expect(await accessibilityViolations(page)).toEqual([])

      await unsent.getByRole('button', { name: 'Send now' }).press('Enter')
      await expect(held).toContainText('no problems held back')
      await expect(unsent.getByRole('button', { name: 'Send now' })).toBeFocused()
      await expect(page.getByRole('table', { name: 'Sent notifications' })).toContainText(/\d+ problems/, {
        timeout: 30_000,
      })
    })

    test('marks guests and nodes that have a problem, and the mark scrolls to that problem', async ({
      page,
      signIn,
    }) => {
      await signIn(page)
      for (const list of ['guests', 'nodes']) {
        await navigate(page, `/c/neglected/${list}`)
        await followLastMark(page)
        const opened = page.getByRole('article').filter({ has: page.getByRole('button', { expanded: true }) })
        await expect(opened.last(), list).toBeInViewport()
        await expect(page.getByText('Data used').first()).toBeVisible()
      }
    })
  })
})

test.describe('a cluster in which everything is broken', () => {
  test.use({ scenario: 'broken-everything' })

  inOneWorld(() => {
    test('marks a failed storage, and the mark opens the page of its cause', async ({ page, openSignedIn }) => {
      await openSignedIn(page, '/c/broken-everything/storage')
      await followLastMark(page)
      await expect(page.getByRole('region', { name: 'Evidence' })).toBeInViewport()
    })

    /** Guests with markup, control characters and right-to-left marks in their names and notes do no harm anywhere. */
    test('hostile names and notes stay text', async ({ page, signIn, simulator }) => {
      const alerts: string[] = []
      page.on('dialog', (dialog) => {
        alerts.push(dialog.message())
        return dialog.dismiss()
      })
      const loaded = trackPendingRequests(page)
      await signIn(page)
      const main = page.getByRole('main')
      const visit = async (path: string) => {
        await navigate(page, `/c/broken-everything/${path}`)
        await loaded()
        // The content security policy would keep such elements from running, so their absence is checked too.
        await expect(main.locator('script, img, [href^="javascript:"], b:text-is("tag")'), path).toHaveCount(0)
      }
      for (const path of ['nodes', 'storage', 'cluster', 'activity', 'guests']) await visit(path)
      await expect(main).toContainText('<img-src=x-onerror=alert(1)>')

      const markup: Record<number, string> = { 101: 'Lorem ipsum', 109: '<b>tag</b>' }
      const { guests } = await simulator.ask<{ guests: { vmid: number }[] }>('/world')
      expect(guests.map(({ vmid }) => vmid)).toEqual(expect.arrayContaining(Object.keys(markup).map(Number)))
      for (const { vmid } of guests) {
        await visit(`guests/${vmid}`)
        await expect(main).toContainText(String(vmid))
        if (markup[vmid]) await expect(main).toContainText(markup[vmid])
        expect(await fitsViewportWidth(page), String(vmid)).toBe(true)
      }
      expect(alerts).toEqual([])
    })
  })
})
