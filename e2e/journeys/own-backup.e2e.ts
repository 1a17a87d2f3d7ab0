import { expect, test } from '../world.ts'

test('an administrator enables the nightly backup, downloads one, and sees how to restore it', async ({
  page,
  openSignedIn,
}) => {
  await openSignedIn(page, '/settings')
  await page.getByRole('link', { name: 'Backup of Steward' }).click()
  await page.getByLabel('Password for nightly backups').fill('correct horse')
  await page.getByLabel('Repeat password').fill('correct house')
  const enable = page.getByRole('button', { name: 'Enable and back up now' })
  await enable.click()
  await expect(page.getByText('The passwords do not match')).toBeVisible()
  await page.getByLabel('Repeat password').fill('correct horse')
  await enable.click()
  await expect(page.getByText('Written and verified')).toBeVisible()
  await expect(page.getByText(/restore .*backups\/steward-[\d-]+\.backup/)).toBeVisible()

  await page.getByLabel('Password of the backup').fill('another horse')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download backup' }).click()
  const name = (await download).suggestedFilename()
  await page.getByText('Downloaded file').click()
  await page.getByText('In a container on Proxmox VE').click()
  await expect(page.getByText(`pct push CTID ${name} /root/${name}`)).toBeVisible()
  await page.getByRole('button', { name: 'Disable nightly backup' }).click()
  await expect(enable).toBeVisible()
})
