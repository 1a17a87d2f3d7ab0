import { fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, test } from '../world.ts'

test.use({ ...fastTasks, withPast: true })

test('last night is read, a backup is protected, a job is edited and a removed guest is restored', async ({
  page,
  openSignedIn,
}) => {
  await openSignedIn(page, '/c/home-lab/backups')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('All 12 backups succeeded last night')
  await expect(page.getByText('Not in the backup: /mnt/recordings (bind mount mp0)')).toBeVisible({ timeout: 60_000 })

  const nights = page.getByRole('toolbar', { name: 'Nights of minecraft' })
  const opened = page.getByRole('list', { name: 'Backups of minecraft' })
  await nights.getByRole('button', { name: /failed$/ }).click({ timeout: 60_000 })
  await expect(opened).toContainText('VM is locked (snapshot)')
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await opened.getByRole('button', { name: /^More actions/ }).click()
  await page.getByRole('menuitem', { name: 'Protect' }).click()
  await expect(opened).toContainText('protected', { timeout: 30_000 })
  await opened.getByRole('button', { name: /^More actions/ }).click()
  await page.getByRole('menuitem', { name: 'Edit notes' }).click()
  await expect(page.getByRole('textbox', { name: 'Notes' })).toHaveValue('minecraft')
  await page.getByRole('textbox', { name: 'Notes' }).fill('before the new world')
  await page.getByRole('button', { name: 'Save notes' }).click()
  await expect(opened).toContainText('before the new world', { timeout: 30_000 })

  const job = page.getByRole('group', { name: 'Every night' })
  await job.getByRole('button', { name: 'Edit job' }).click()
  await job.getByLabel('Schedule').fill('mon..fri 22')
  await expect(job.getByText('A number alone is a minute')).toBeVisible()
  await job.getByLabel('Schedule').fill('03:15')
  // The runs are shown in the browser's time zone, which is whole hours from the nodes'.
  await expect(job.getByText(/^Next runs: [^,]*:15,/)).toBeVisible()
  await expect(job.getByRole('row', { name: /^Schedule \d\d:\d\d 03:15$/ })).toBeVisible()
  expect(await fitsViewportWidth(page)).toBe(true)
  await job.getByRole('button', { name: 'Save job' }).click()
  await expect(job).toContainText('daily 03:15 to nas', { timeout: 30_000 })

  await page.getByRole('button', { name: 'Restore grafana' }).click()
  await page.getByRole('link', { name: 'Restore as new guest' }).click()
  await expect(page.getByRole('button', { name: /^Restore grafana as guest \d+ on birch/ })).toBeEnabled()
  await page.getByRole('button', { name: 'Edit values' }).click()
  await expect(page.getByLabel('New MAC addresses and UUID')).toBeChecked()
  await page.getByRole('link', { name: 'Cancel' }).click()

  await page.getByRole('link', { name: 'Create backup job' }).click()
  const preview = page.getByRole('complementary', { name: 'Result' })
  await page.getByLabel('Time', { exact: true }).fill('01:47')
  await expect(preview).toContainText(/Next runs: [^,]*:47,/)
  await page.getByLabel('Daily backups to keep').fill('2')
  await preview.getByText('Backups after the next run').click()
  await expect(preview).toContainText(/The new backup of pihole will replace [4-7] older ones/)
  await page.getByRole('link', { name: 'Cancel' }).click()

  await page.getByRole('link', { name: /^Removed guests/ }).click()
  await page.getByRole('link', { name: 'Restore wiki' }).click()
  await page.getByRole('button', { name: /^Restore wiki as guest 114/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^wiki was restored as guest 114/, {
    timeout: 90_000,
  })
})
