import { headline, inMainMenu, pressCounter } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

const soon = { timeout: 120_000 }

test('an application is updated within four presses, and a failed update is rolled back within three', async ({
  page,
  openSignedIn,
}) => {
  await openSignedIn(page, '/c/home-lab/guests/113/updates')
  await page.getByRole('button', { name: 'Turn on applications' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Turn on and check' }).click()
  await page.getByRole('link', { name: '2 applications have updates' }).click(soon)
  await expect(page.getByRole('row', { name: /^wiki/ })).toContainText('Managed by another tool')
  await page.getByRole('button', { name: 'Confirm news.home.arpa' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click()
  await expect(page.getByRole('link', { name: /news\.home\.arpa/ })).toBeVisible()
  expect(await accessibilityViolations(page)).toEqual([])

  const listing = Promise.withResolvers<void>()
  await page.route('**/applications?*', (route) => listing.promise.then(() => route.continue()))
  await page.reload()
  await expect(headline(page)).toHaveText('docker-host')
  const usage = page.getByRole('heading', { name: 'Usage' })
  await expect(usage, 'the applications would push it down').toBeHidden()
  listing.resolve()
  await expect(usage).toBeVisible()

  await page.route('**/applications?*', (route) => route.fulfill({ status: 403, json: { code: 'forbidden' } }))
  await page.reload()
  await expect(page.getByRole('heading', { name: 'Latest' }), 'a failed listing hides nothing').toBeVisible()
  await page.unrouteAll()

  const update = pressCounter()
  await update.on(inMainMenu(page, 'Updates'))
  await expect(page.getByRole('checkbox', { name: 'Select freshrss in docker-host' })).toBeChecked()
  await expect(page.getByRole('checkbox', { name: 'Select mealie in docker-host' })).not.toBeChecked()
  await update.on(page.getByRole('link', { name: 'Update freshrss' }))
  await expect(page.getByRole('radio', { name: 'Ask me' })).toBeChecked()
  expect(await accessibilityViolations(page)).toEqual([])
  await update.on(page.getByRole('button', { name: 'Update freshrss' }))
  await expect(headline(page)).toHaveText('freshrss 1.27.1 is running', soon)
  await expect(page.getByRole('link', { name: 'Open page' })).toHaveAttribute('href', 'https://news.home.arpa/')
  expect(update.count).toBeLessThanOrEqual(4)

  await navigate(page, '/c/home-lab/updates')
  await page.getByRole('link', { name: 'Update mealie' }).click()
  await expect(page.getByRole('region', { name: 'Not covered' })).toContainText('/mnt/nas/mealie')
  await page.getByRole('button', { name: 'Update mealie' }).click()
  await expect(headline(page)).toHaveText('mealie 3.2.0 does not work', soon)

  const rollback = pressCounter()
  await rollback.on(page.getByRole('link', { name: 'Rollback', exact: true }))
  await rollback.on(page.getByRole('button', { name: /^Roll ?back/ }))
  await expect(headline(page)).toHaveText('mealie 3.2.0 did not work, and 3.1.2 runs again', soon)
  await expect(page.getByRole('region', { name: 'Evidence' })).toContainText('recipes.household_id does not exist')
  await expect(page.getByRole('region', { name: 'Lost' })).toContainText(/\(\d+\smin\)/)
  await expect(page.getByRole('region', { name: 'Not rolled back' })).toContainText('/mnt/nas/mealie')
  expect(await accessibilityViolations(page)).toEqual([])
  expect(rollback.count).toBeLessThanOrEqual(3)
})
