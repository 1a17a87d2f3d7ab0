import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'
import { openDetails } from '../navigate.ts'

test('a friend gets one VM and opens its console', async ({ page, signIn, browser, server }) => {
  await signIn(page)
  await page.getByRole('button', { name: /(More|Actions).*jellyfin/ }).click()
  await page.getByRole('menuitem', { name: 'Share' }).click()
  await page.getByLabel('User name').fill('sam')
  await openDetails(page)
  await expect(page.getByRole('row', { name: 'Open the console no yes' })).toBeVisible()
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const details = page.getByRole('region', { name: 'Details to pass on' })
  const password = await details.getByText(/^(\w{5}-){3}\w{5}$/).innerText()
  await details.getByRole('button', { name: 'Copy' }).click()
  await expect(details).toContainText('Copied')
  expect(await accessibilityViolations(page)).toEqual([])
  expect(
    await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location.href])),
  ).not.toContain(password)

  const friend = await browser.newPage()
  await friend.goto(`${server.url}/sign-in`)
  await friend.getByLabel('User name').fill('sam@pve')
  await friend.getByLabel('Password').fill(password)
  await friend.getByRole('button', { name: 'Sign in', exact: true }).click()
  await expect(friend.getByText('1 of 1 running')).toBeVisible()
  await friend.getByRole('link', { name: 'jellyfin' }).click()
  await expect(friend.getByRole('heading', { level: 1 })).toContainText('jellyfin')
  await friend.getByRole('link', { name: 'Console' }).click()
  await expect(friend.getByRole('status').filter({ hasText: /\bconnected/i })).toBeVisible()
  await friend.close()

  await details.getByRole('link', { name: 'Show users' }).click()
  await expect(page.getByRole('listitem').filter({ hasText: 'sam@pve' })).toContainText('Use jellyfin')
  await page.goBack()
  await expect(details).toContainText('The password is no longer shown')
})
