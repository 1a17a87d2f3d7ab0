import { navigate } from '../navigate.ts'
import { fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.use(fastTasks)

inOneWorld(() => {
  test('a nightly shutdown is made from its plan, run once, paused and removed', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests/110')
    await page.getByRole('button', { name: 'Shutdown', exact: true }).click()
    await page.getByRole('button', { name: 'Schedule', exact: true }).click()
    await page.getByRole('link', { name: 'Repeatedly' }).click()
    await expect(page.getByRole('heading', { name: 'Shut down minecraft', level: 2 })).toBeVisible()
    await expect(page.getByRole('heading', { name: 'Start minecraft', level: 2 })).toBeVisible()
    await page.getByText('Runs with an API token of its own').first().click()
    await expect(page.getByText('VM.Audit, VM.PowerMgmt')).toBeVisible()
    await page.getByRole('button', { name: 'Save schedule' }).click()

    const row = page.getByRole('row', { name: /Shut down minecraft/ })
    await expect(row).toContainText('daily 23:00')
    await expect(row).toContainText('Off from 23:00 to 07:00')
    await expect(page.getByRole('row', { name: /Start minecraft/ })).toContainText('daily 07:00')
    await page.getByRole('link', { name: 'Create schedule' }).click()
    await page.getByRole('checkbox', { name: 'minecraft' }).check()
    await expect(page.getByText('A schedule with the same action and times already exists')).toBeVisible()
    await page.getByRole('link', { name: 'Cancel' }).click()
    const choose = async (name: string) => {
      await row.getByRole('button', { name: /^Actions for/ }).click()
      await page.getByRole('menuitem', { name }).click()
    }
    await choose('Run now')
    await page.getByRole('dialog').getByRole('button', { name: 'Run now' }).click()
    await expect(row).toContainText('done', { timeout: 60_000 })
    await choose('Pause')
    await expect(row).toContainText('Paused by root@pam')
    await choose('Remove schedule')
    await page.getByRole('dialog').getByRole('button', { name: 'Remove schedule' }).click()
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect(row).toBeHidden()

    await page.getByRole('link', { name: 'Activity' }).click()
    await page.getByRole('searchbox').fill('minecraft shut')
    await expect(page.getByRole('region', { name: 'Changes' }).getByRole('listitem')).toHaveText([
      /Shut down minecraft/,
    ])
  })

  test('a restore test creates its token, and shows what it has proven', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/backups/tests')
    await expect(page.getByText(/restore over any guest/)).toBeVisible()
    await page.getByRole('button', { name: 'Create token' }).click()
    await expect(page.getByRole('button', { name: 'Remove token' })).toBeVisible()
    const row = page.getByRole('row', { name: /pihole/ })
    await row.getByRole('button', { name: 'Test restore' }).click()
    await expect(row).toContainText('Proven: the copy booted', { timeout: 120_000 })
  })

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
