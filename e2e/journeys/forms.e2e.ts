import { stopApp } from '../shared-tab.ts'
import { createHash } from 'node:crypto'
import { navigate, openDetails } from '../navigate.ts'
import { expect, inOneWorld, phone, test } from '../world.ts'

test.use({ scenario: 'healthy' })

inOneWorld(() => {
  test('a form keeps its draft across reloads and devices until the change is made', async ({
    page,
    openOtherTab,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/healthy/runs/ask?runbook=guest-config&vmid=101')
    const cores = page.getByLabel('Cores')
    await cores.fill('900')
    await expect(page.getByText(/from 1 to 512/)).toBeVisible()
    await cores.fill('3')
    await page.waitForURL(/draft=/)
    await page.reload()
    await expect(cores).toHaveValue('3')

    // The phone finds the draft in its own list.
    const there = await openOtherTab(phone)
    await openSignedIn(there, '/c/healthy/runs/ask?runbook=guest-config&vmid=101')
    await there.getByRole('button', { name: 'Continue' }).click()
    await expect(there.getByLabel('Cores')).toHaveValue('3')
    // "Draft saved" is already shown for the previous change.
    const saved = there.waitForResponse(
      (answer) => answer.url().includes('/drafts') && answer.request().method() !== 'GET',
    )
    await there.getByLabel('Memory', { exact: true }).fill('3072')
    await saved
    await expect(there.getByText('Draft saved')).toBeVisible()
    await stopApp(there)

    // The older draft in this browser must not overwrite the newer one.
    await cores.fill('4')
    await page.getByRole('button', { name: 'Load the newer version' }).click()
    await expect(page.getByLabel('Memory', { exact: true })).toHaveValue('3072')
    await expect(cores).toHaveValue('3')

    await page.getByRole('button', { name: 'Show plan' }).click()
    await openDetails(page)
    await page.getByRole('button', { name: 'Show commands' }).click()
    await expect(page.getByText('qm set 101 --cores 3 --memory 3072')).toBeVisible()
    await page.reload()
    await page.getByRole('button', { name: 'Show commands' }).click()
    await expect(page.getByText('qm set 101 --cores 3 --memory 3072')).toBeVisible()
    await page.getByRole('button', { name: 'Edit values' }).click()
    await expect(cores).toHaveValue('3')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: 'Change cores, memory of home-assistant' }).click()
    await page.waitForURL(/\/runs\/\d+/)
    await navigate(page, '/c/healthy/runs/ask?runbook=guest-config&vmid=101')
    await expect(cores).toBeVisible()
    await expect(page.getByRole('button', { name: 'Continue' })).toHaveCount(0)
  })

  test('a file is uploaded to a storage, and compared with its checksum', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/healthy/storage/ash/local')
    await page.getByRole('link', { name: 'Upload file' }).click()
    const buffer = Buffer.alloc(3_000_000, 'steward')
    const name = 'my image.iso'
    const choose = async () => {
      await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer })
      await page.getByLabel('SHA-256').fill(createHash('sha256').update(buffer).digest('hex'))
      await page.getByRole('button', { name: 'Upload', exact: true }).click()
    }
    await choose()
    await expect(page.getByText('my_image.iso uploaded')).toBeVisible({ timeout: 30_000 })
    await choose()
    await expect(page.getByRole('alert')).toContainText('my_image.iso')
  })
})
