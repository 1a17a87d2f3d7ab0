import type { Page } from '@playwright/test'
import { headline, runCommand } from '../locators.ts'
import { navigate, tryFailure } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

// The demo's past, which includes SSH access, takes longer to set up than any of these journeys.
test.use({ ...fastTasks, withPast: true })

const soon = { timeout: 90_000 }

const diagnose = (page: Page) => page.getByRole('link', { name: 'Diagnose', exact: true }).first().click()

async function repair(page: Page, name: string) {
  await page.getByRole('button', { name }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /vaultwarden|haos-test/ })
    .click()
}

inOneWorld(() => {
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

  test('a container gets a share and a GPU, each tested as the user of its service', async ({ page, openSignedIn }) => {
    const add = page.getByRole('button', { name: 'Add and test' })
    await openSignedIn(page, '/c/home-lab/guests/104')
    // The demo sets up its SSH access in the background.
    const accessStates = async () => {
      const { nodes } = await (await page.request.get('/api/clusters/home-lab/channel')).json()
      return new Set(nodes.map(({ state }: { state: string }) => state))
    }
    await expect.poll(accessStates, soon).toEqual(new Set(['proven']))
    await page.getByRole('link', { name: 'Add share or device' }).click()
    await page.getByRole('radio', { name: /documents/ }).check()
    await page.getByLabel('NAS user').fill('scanner')
    await page.getByLabel('Password').fill('correct horse')
    await expect(page.getByText('The node mounts the share for paperless')).toBeVisible(soon)
    expect(await accessibilityViolations(page)).toEqual([])
    await add.click()
    await expect(headline(page)).toHaveText('paperless can read and write /mnt/documents', soon)
    expect(await accessibilityViolations(page)).toEqual([])

    await navigate(page, '/c/home-lab/guests/104/attach')
    await page.getByRole('radio', { name: /photos/ }).check()
    await add.click()
    // An NFS share needs the line that refuses a start without it.
    await runCommand(page).click(soon)
    await expect(headline(page)).toHaveText('paperless can read /mnt/photos, but not write', soon)
    await expect(page.getByText('On the NAS, give user ID 101000 access')).toBeVisible()

    await navigate(page, '/c/home-lab/guests/106/attach?kind=pci')
    await page.getByRole('radio', { name: /Intel/ }).check()
    await add.click()
    await expect(headline(page)).toContainText('unifi can open', soon)
  })

  test('guests that run but do not work are diagnosed and repaired', async ({ page, signIn }) => {
    test.slow()
    await signIn(page)

    await test.step('a wrong VLAN', async () => {
      await tryFailure(page, 'Set a wrong VLAN')
      await page.getByRole('button', { name: /^Confirm/ }).click()
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^(Confirm|Save)/ })
        .click()
      await expect(page.getByRole('link', { name: 'Open vault.home.arpa' })).toBeVisible()
      await diagnose(page)
      await expect(headline(page)).toContainText('VLAN 30')
      const failed = page.getByRole('listitem').filter({ has: page.getByRole('img', { name: 'failed' }) })
      await expect(failed).toContainText('VLAN')
      await expect(page.getByRole('button', { name: 'Page does not open same cause' })).toBeVisible()
      await repair(page, 'Remove VLAN tag')
      await expect(headline(page)).toHaveText('The network fault of vaultwarden is fixed', soon)
      await expect(failed).toHaveCount(0)
      await expect(page.getByRole('button', { name: 'Page does not open fixed' })).toBeVisible(soon)
      await page.getByRole('button', { name: 'Undo' }).click()
      await expect(headline(page)).toContainText('VLAN 30', soon)
      await expect(page.getByText('Changed recently')).toBeVisible()
    })

    await test.step('Secure Boot refuses an imported VM', async () => {
      await tryFailure(page, 'Import a VM that does not boot')
      await expect(headline(page)).toHaveText('haos-test')
      await diagnose(page)
      await expect(page.getByRole('region', { name: 'Screen of haos-test' }).locator('canvas')).toBeVisible()
      await page.getByRole('button', { name: 'Access Denied' }).click()
      await expect(page.getByRole('button', { name: 'Does not boot cause found' })).toBeVisible()
      await repair(page, 'Turn off Secure Boot')
      await expect(headline(page)).toHaveText('The boot fault of haos-test is fixed', soon)
      await page.getByRole('button', { name: /^No network/ }).click()
      await page.getByRole('button', { name: 'Test', exact: true }).click()
      const internet = page.getByRole('list', { name: 'Checks' }).getByRole('listitem').filter({ hasText: 'Internet' })
      await expect(internet.getByRole('img', { name: 'passed' })).toBeVisible(soon)
    })

    await test.step('a container was slow last night', async () => {
      await navigate(page, '/c/home-lab/guests/104/diagnose')
      await page.getByRole('button', { name: /^Slow/ }).click()
      const reply = page.waitForResponse(/diagnosis\?.*timeframe=day/)
      await page.getByRole('radio', { name: 'Day' }).click()
      // Where last night is on the chart depends on the time of day.
      const waiting: (number | null)[] = (await (await reply).json()).chart.series[0].values
      const slowRows = waiting.flatMap((value, row) => ((value ?? 0) > 20 ? row : []))
      const share = (slowRows[slowRows.length >> 1] ?? 0) / waiting.length
      await expect(page.getByRole('status').filter({ hasText: /^checked/ })).toBeVisible()
      const chart = page.getByRole('application')
      await chart.click({ position: { x: share * ((await chart.boundingBox())?.width ?? 0), y: 20 } })
      await expect(headline(page)).toContainText('memory')
      await expect(page.getByRole('figure', { name: /^Slow from .*\d:\d\d to .*\d:\d\d/ })).toBeVisible()
      await expect(page).toHaveURL(/at=\d+/)
      expect(await accessibilityViolations(page)).toEqual([])
    })
  })

  test('the demo’s link to the board pairs the browser, and the tiles have buttons', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/settings/boards')
    await page
      .getByRole('button', { name: /^Edit / })
      .first()
      .click()
    await page.getByLabel('restart it').check()
    await page.getByLabel('PIN for actions').fill('2468')
    await page.getByLabel('Create API token').uncheck()
    await page.getByRole('button', { name: 'Create board' }).click()
    await expect(page.getByText('API token missing')).toBeVisible()
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await expect(page.getByText('Saved, but the buttons need a fitting API token')).toBeVisible()
    await page
      .getByRole('button', { name: /^Edit / })
      .nth(1)
      .click()
    await page.getByLabel('restart it').last().check()
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await expect(page.getByText('API token ready'), 'a button that is added later gets its token').toBeVisible()
    await page.getByRole('button', { name: 'Household board' }).click()
    await page
      .getByRole('button', { name: /what can be done/ })
      .first()
      .click()
    await expect(page.getByRole('button', { name: 'Restart' })).toBeVisible()
  })
})
