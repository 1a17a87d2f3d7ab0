import { fitsViewportWidth } from '../page-checks.ts'
import { navigate } from '../navigate.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.use(fastTasks)

inOneWorld(() => {
  test('a guest is restored in place from its backup, after its name was typed', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/backups')
    await expect(page.getByRole('row', { name: /paperless/ }).first()).toBeVisible()
    await expect(page.getByRole('main'), 'the lab has no Backup Server').not.toContainText('needs PBS')
    await navigate(page, '/c/home-lab/guests/105')
    await page.getByRole('link', { name: 'Restore', exact: true }).click()
    const backups = page.getByRole('region', { name: 'Backups', exact: true })
    await expect(backups.getByRole('listitem').first()).toContainText('nas')
    expect(await fitsViewportWidth(page)).toBe(true)
    await backups.getByRole('link', { name: 'Replace guest' }).first().click()
    await expect(page.getByText('All changes since the backup are lost').first()).toBeVisible()
    await expect(page.getByRole('button', { name: /^Restore nextcloud/ })).toBeInViewport()
    await page.getByRole('textbox').fill('nextcloud')
    await page.getByRole('button', { name: /^Restore nextcloud/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('nextcloud (105) was restored from its backup', {
      timeout: 90_000,
    })
  })

  test('a deleted guest is restored from its backup, on another node and with its old VMID', async ({
    page,
    simulator,
    openSignedIn,
  }) => {
    await simulator.event('guest-power-off-inside', { vmid: 110 })
    const input = encodeURIComponent(JSON.stringify({ vmid: 110 }))
    await openSignedIn(page, `/c/home-lab/runs/new?runbook=guest-delete&input=${input}`)
    await page.getByRole('textbox').fill('minecraft')
    await page.getByRole('button', { name: /minecraft/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('minecraft (110) was removed', { timeout: 60_000 })

    await navigate(page, '/c/home-lab/storage/alder/nas')
    await page.getByRole('link', { name: 'Content', exact: true }).click()
    await page
      .getByRole('link', { name: /^Restore .*-110-/ })
      .first()
      .click()
    await expect(page.getByLabel('VMID')).toHaveValue('110')
    await page.getByLabel('Restore on').selectOption('cedar')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Restore minecraft as guest 110/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^minecraft was restored as guest 110/, {
      timeout: 90_000,
    })
    await navigate(page, '/c/home-lab/guests/110')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('minecraft')
  })
})
