import type { Page } from '@playwright/test'
import { navigate } from '../navigate.ts'
import { expect, noProblemsHeadline, phone, test } from '../world.ts'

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

test('every rule is listed with what it needs, and a threshold can be changed', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/rules')
  // An area is open while something in it is not checked yet, and folded when all is fine.
  const fold = page.getByRole('region', { name: 'storage', exact: true }).getByRole('button', { name: /rules/ })
  if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.click()
  const rule = page.getByRole('listitem').filter({ hasText: 'storage-filling' })
  await rule.getByRole('button', { name: 'Edit' }).click()
  await rule.getByLabel('Warning level').fill('70')
  await rule.getByRole('button', { name: 'Save' }).first().click()
  await expect(rule.getByText('Warning level 70 %')).toBeVisible()
  await rule.getByLabel('Warning level').fill('7000')
  await rule.getByRole('button', { name: 'Save' }).first().click()
  await expect(rule.getByRole('alert')).toBeVisible()
  await expect(rule.getByText('Warning level 70 %')).toBeVisible()
})

async function followLastMark(page: Page) {
  await page
    .getByRole('link', { name: /^\d+ problems?$/ })
    .last()
    .click({ timeout: 60_000 })
  await page.waitForURL('**/findings?id=*')
}

test.describe('the lists of guests and nodes', () => {
  test.use({ scenario: 'neglected' })

  test('mark rows that have a problem, and the mark scrolls to that problem', async ({ page, signIn }) => {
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

test.describe('the list of storages', () => {
  test.use({ scenario: 'broken-everything' })

  test('marks a failed one, and the mark opens the page of its cause', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/broken-everything/storage')
    await followLastMark(page)
    await expect(page.getByRole('region', { name: 'Evidence' })).toBeInViewport()
  })
})
