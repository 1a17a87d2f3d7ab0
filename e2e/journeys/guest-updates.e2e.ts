import { navigate } from '../navigate.ts'
import { expect, test } from '../world.ts'

const soon = { timeout: 90_000 }

test('updates are turned on for a VM, which is checked at once, and turned off again', async ({
  page,
  openSignedIn,
}) => {
  await openSignedIn(page, '/c/home-lab/guests/105/updates')
  await page.getByRole('button', { name: 'Turn on updates' }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('root inside the VM')
  await dialog.getByText('API token of the daily check').click()
  await expect(dialog).toContainText('VM.GuestAgent.Unrestricted')
  await dialog.getByRole('button', { name: 'Turn on and check' }).click()
  await expect(page.getByRole('row', { name: /^openssl security/ })).toBeVisible(soon)
  await expect(page.getByLabel(/^Roll back automatically/)).not.toBeChecked()

  await navigate(page, '/c/home-lab/updates')
  await expect(page.getByRole('row', { name: /^Select nextcloud/ })).toContainText('12 packages')
  await expect(page.getByRole('row', { name: /windows-taxes/ })).toContainText('Windows has its own updater')
  await page.getByRole('link', { name: 'Update all now' }).click()
  await expect(page.getByText(/^Order: alder/)).toBeVisible()
  await expect(page.getByText(/^Order of the guests: nextcloud/)).toBeVisible()

  await navigate(page, '/c/home-lab/schedules')
  await expect(page.getByRole('main').getByText('Check nextcloud for updates')).toBeVisible()
  await navigate(page, '/c/home-lab/guests/105/updates')
  await page.getByRole('button', { name: 'Turn off updates' }).click()
  await expect(page.getByText('Updates are off for this guest')).toBeVisible()
  await navigate(page, '/c/home-lab/schedules')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await expect(page.getByRole('main').getByText('Check nextcloud for updates')).toHaveCount(0)
})
