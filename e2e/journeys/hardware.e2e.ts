import { accessibilityViolations } from '../page-checks.ts'
import { progress } from '../locators.ts'
import { navigate, openDetails } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
  test('a VM gets one more disk and another network card', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests/101')
    await page.getByRole('link', { name: 'Hardware', exact: true }).click()
    await page.getByRole('button', { name: 'Add disk' }).click()
    const disk = page.getByRole('group', { name: 'Add disk' })
    await disk.getByLabel('Size').fill('8G')
    await openDetails(page)
    await expect(disk).toContainText(/--scsi1 \S+:8,/)
    await disk.getByRole('button', { name: 'Add disk' }).click()
    await expect(progress(page)).toContainText('Add a disk of 8 GiB to home-assistant Done', { timeout: 60_000 })
    await expect(page.getByRole('region', { name: 'Disks' })).toContainText('scsi1')

    const network = page.getByRole('region', { name: 'Network' })
    await network.getByRole('button', { name: 'Add device' }).click()
    await network.getByLabel('VLAN tag').fill('20')
    await expect(network).toContainText('tag=20')
    await network.getByRole('button', { name: 'Add network device' }).click()
    await expect(progress(page)).toContainText('Add a network card to home-assistant Done', { timeout: 60_000 })
    await expect(network).toContainText('VLAN tag 20')
  })

  test('a USB device is passed through with its consequences shown first, and a snapshot is taken, each in its tab', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/105/attach')
    await page.getByRole('link', { name: 'USB', exact: true }).click()
    await page.getByRole('radio', { name: /zigbee/ }).check()
    await expect(page.getByText('The guest can be migrated only while stopped, and only to birch')).toBeVisible()
    await page.getByRole('button', { name: /^Add/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toContainText(/nextcloud can open/, { timeout: 60_000 })

    await navigate(page, '/c/home-lab/guests/105/snapshots')
    await page.getByRole('button', { name: 'Take snapshot' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('textbox', { name: 'Name' }).fill('before-upgrade')
    await dialog.getByRole('button', { name: 'Take snapshot' }).click()
    await expect(page.getByRole('region', { name: 'Snapshots' })).toContainText('before-upgrade', { timeout: 60_000 })
  })

  test('more memory with a reboot takes three presses on the guest’s page, and its undo two', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/105')
    await page.getByRole('link', { name: 'Edit: Memory' }).click()
    const row = page.getByRole('group', { name: 'Memory' })
    await expect(row.getByRole('textbox')).toBeFocused()
    await expect(row.getByLabel('Leave pending')).toBeChecked()
    await page.keyboard.type('8192')
    await row.getByLabel('Reboot now').check()
    await openDetails(page)
    await expect(row).toContainText(/qm set 105 --memory 8192.*qm reboot 105/s)
    expect(await accessibilityViolations(page)).toEqual([])
    await row.getByRole('button', { name: 'Apply and reboot' }).click()
    await expect(page.getByRole('button', { name: 'Edit: Memory' })).toBeFocused()
    await expect(progress(page)).toContainText('Change memory of nextcloud Done', { timeout: 60_000 })

    await page.getByRole('link', { name: 'Summary' }).click()
    await page.getByRole('button', { name: /^Undo: Memory 6.GiB → 8.GiB/ }).click({ timeout: 60_000 })
    await page.getByRole('dialog').getByRole('button', { name: 'Put back settings of nextcloud' }).click()
    await expect(page.getByRole('region', { name: 'Settings' })).toContainText(/6.GiB · pending/, { timeout: 60_000 })
  })

  test('a Windows VM gets its drivers without leaving the form', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=vm-create')
    await page.getByLabel('Name', { exact: true }).fill('desktop')
    await page.getByLabel('Guest OS').selectOption('windows')
    await page.getByLabel('ISO image', { exact: true }).selectOption({ index: 2 })
    await page.getByRole('button', { name: 'Download virtio-win.iso' }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Download virtio-win.iso/ })
      .click()
    await expect(page.getByLabel('VirtIO driver ISO')).toHaveValue(/:iso\/virtio-win.iso$/, { timeout: 60_000 })
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Create.* desktop/ }).click()
    await expect(page.getByRole('row', { name: /desktop/ })).toContainText(/on \w+ · next backup/, { timeout: 60_000 })
  })
})
