import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { inMainMenu } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { expect, test } from '../world.ts'

test('a user with access to two guests sees and starts them, and sees no nodes or storages', async ({
  page,
  signIn,
}) => {
  await signIn(page, 'mia@pve')
  await expect(page.getByRole('heading', { name: 'My guests' })).toBeVisible()
  await expect(page.getByText('2 of 2 running')).toBeVisible()
  await expect(page.getByText('home-assistant')).toBeVisible()
  await expect(page.getByText('jellyfin')).toHaveCount(0)
  expect(await accessibilityViolations(page)).toEqual([])
  expect(await fitsViewportWidth(page)).toBe(true)
  const cluster = new URL(page.url()).pathname.replace(/\/mine$/, '')
  for (const place of ['', '/nodes', '/storage', '/cluster/quorum', '/guests']) {
    await navigate(page, `${cluster}${place}`)
    await expect(page).toHaveURL(/\/mine$/)
  }
  await inMainMenu(page, 'Guests').click()
  const pihole = page.getByRole('listitem').filter({ hasText: 'pihole' })
  await pihole.getByRole('button', { name: 'Reboot' }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Reboot/ })
    .click()
  await expect(page.getByRole('region', { name: 'Running changes' })).toContainText('Reboot pihole Done', {
    timeout: 60_000,
  })
  await pihole.getByRole('link', { name: 'pihole' }).click()
  await page.getByRole('link', { name: /^Snapshots/ }).click()
  await expect(page.getByRole('heading', { name: 'Snapshots' })).toBeVisible()
  for (const hidden of ['Hardware', 'Options']) await expect(page.getByRole('link', { name: hidden })).toHaveCount(0)
  await page.getByRole('link', { name: 'Diagnose' }).click()
  await expect(page.getByRole('group', { name: 'Symptom' })).toContainText('No network')
})
