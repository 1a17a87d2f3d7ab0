import { expect, test } from '../world.ts'

test('a VM is made from an ISO image, and gets one more disk and another network card', async ({ page, signIn }) => {
  await signIn(page)
  await page.getByRole('navigation').getByRole('link', { name: 'Guests', exact: true }).first().click()
  await page.getByRole('link', { name: 'Create VM' }).click()
  await page.getByLabel('ISO image').last().selectOption({ label: 'debian-13.1.0-amd64-netinst.iso' })
  await page.getByRole('button', { name: 'Next' }).click()
  await page.getByLabel('Name').fill('office')
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: 'Create VM office' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Create VM office: done', { timeout: 60_000 })
  await page.getByRole('navigation').getByRole('link', { name: 'Guests', exact: true }).first().click()
  await page.getByRole('link', { name: 'office' }).click()

  await page.getByRole('link', { name: 'Add disk' }).click()
  await page.getByLabel('Size').fill('8')
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: 'Add a disk of 8 GiB to office' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Add a disk of 8 GiB to office: done', {
    timeout: 60_000,
  })
  await page.getByRole('link', { name: 'office' }).first().click()
  await expect(page.getByRole('table', { name: 'Disks' })).toContainText('scsi1')

  await page.getByRole('link', { name: 'Add network card' }).click()
  await page.getByLabel('VLAN tag').fill('20')
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: 'Add a network card to office' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Add a network card to office: done', {
    timeout: 60_000,
  })
  await page.getByRole('link', { name: 'office' }).first().click()
  await expect(page.getByRole('table', { name: 'Networks' })).toContainText('VLAN tag 20')
})

test('a USB device is handed to a VM, with what that costs said before', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/guests/105')
  await page.getByRole('link', { name: 'Add USB or PCI device' }).click()
  await page.getByRole('combobox', { name: 'Device' }).selectOption('USB · zigbee · mapping')
  await page.getByRole('button', { name: 'Show plan' }).click()
  await expect(page.getByText('The guest can be migrated only while stopped, and only to birch')).toBeVisible()
  await page.getByRole('button', { name: 'Add zigbee to nextcloud' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Add zigbee to nextcloud: done', { timeout: 60_000 })
})
