import { tryFailure } from '../navigate.ts'
import { expect, test } from '../world.ts'

test.use({ withPast: true, withBackgroundActivity: true })

const soon = { timeout: 90_000 }

test('a visitor enters with one press, finds schedules and restore tests, breaks four things and repairs each', async ({
  page,
}) => {
  const headline = page.getByRole('heading', { level: 1 })
  const toOverview = () => page.getByRole('link', { name: 'Overview', exact: true }).click()
  await page.goto('/')
  await page.getByRole('button', { name: 'Enter the demo' }).click()
  await expect(headline).toHaveText('No problems', soon)

  await expect(page.getByRole('region', { name: 'Coming up' })).toContainText('Take snapshots of home-assistant', soon)
  await page.getByRole('link', { name: 'Backups', exact: true }).click()
  await page.getByRole('link', { name: 'Restore tests' }).click()
  await expect(page.getByRole('row', { name: /pihole/ })).toContainText('Proven: the copy booted', soon)
  await toOverview()

  await tryFailure(page, 'Fill a storage')
  await expect(headline).toHaveText(/nas is 9\d.% full/, soon)
  await page.getByRole('link', { name: 'Free up space' }).first().click()
  await page.getByRole('checkbox', { name: /^Delete old-laptop.raw/ }).check()
  await page.getByRole('link', { name: 'Show plan' }).click()
  await page.getByLabel('Type nas to confirm').fill('nas')
  await page.getByRole('button', { name: 'Delete old-laptop.raw' }).click()
  await expect(headline).toHaveText(/^nas is below 80.% again$/, soon)
  await toOverview()
  await expect(headline).toHaveText('No problems', soon)

  await tryFailure(page, 'Hang a shutdown')
  await expect(headline).toContainText('minecraft', soon)
  await page.getByRole('button', { name: 'Force stop' }).first().click()
  await page.getByRole('dialog').getByRole('button', { name: 'Force stop minecraft' }).click()
  await expect(headline).toHaveText('No problems', soon)

  await tryFailure(page, 'Unplug a node')
  await expect(headline).toContainText('cedar is offline', soon)
  await page.getByRole('link', { name: 'What to do' }).first().click()
  await page.getByRole('button', { name: 'Start by Wake-on-LAN' }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Start cedar/ })
    .click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await toOverview()
  await expect(headline).toHaveText('cedar rebooted unexpectedly: power loss or freeze', soon)
  await page.getByRole('link', { name: 'Details' }).first().click()
  await page.getByRole('button', { name: 'Mark as seen' }).click()
  await toOverview()
  await expect(headline).toHaveText('No problems', soon)

  await expect(page.getByRole('region', { name: 'Coming up' })).toContainText('for updates', soon)
  await tryFailure(page, 'Install a bad update')
  await expect(page.getByText('was rolled back and works again').first()).toBeVisible(soon)
  await toOverview()
  await expect(headline).toHaveText('No problems', soon)

  await page.getByRole('link', { name: 'Activity', exact: true }).first().click()
  const rows = page.getByRole('region', { name: 'Changes' }).getByRole('listitem')
  await expect(rows.filter({ hasText: 'Delete old-laptop.raw' })).toContainText('root')
})
