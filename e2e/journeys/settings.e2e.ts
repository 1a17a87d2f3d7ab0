import { navigate, openDetails } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, phone, test } from '../world.ts'

inOneWorld(() => {
  test('an admin adds a notification target, tests it, and replaces it by a heartbeat that Steward calls', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/settings')
    await page.getByRole('main').getByRole('link', { name: 'Notifications', exact: true }).click()
    await expect(page.getByText('No notification target')).toBeVisible()
    await page.getByLabel('Service', { exact: true }).selectOption('ntfy')
    await page.getByLabel('Topic').fill('home-lab')
    await page.getByLabel('Token').fill('tk_secret_token')
    await page.getByRole('combobox', { name: 'Areas' }).selectOption('selected only')
    await page.getByRole('group', { name: 'Areas' }).getByLabel('storage').check()
    await page.getByLabel('Only guests with a tag').fill('media')
    await expect(page.getByLabel('Quiet hours')).toBeChecked()
    await page.getByRole('button', { name: 'Send test' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'Sent.' })).toContainText('200 ok')
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Save' }).click()

    const row = page.getByRole('table', { name: 'Notification targets' }).getByRole('row', { name: /ntfy/ })
    await expect(row).toContainText('critical problems and warnings')
    await expect(row).toContainText('limited to clusters, areas or tags')
    expect(await fitsViewportWidth(page)).toBe(true)
    await row.getByRole('link').click()
    await expect(page.getByLabel('Topic')).toHaveValue('home-lab')
    await expect(page.getByLabel('Token')).toHaveValue('')
    await expect(page.getByLabel('From', { exact: true })).toHaveValue('22:00')
    await expect(page.getByRole('group', { name: 'Areas' }).getByLabel('storage')).toBeChecked()
    await expect(page.getByLabel('Only guests with a tag')).toHaveValue('media')
    await page.getByRole('button', { name: 'Remove' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click()
    await expect(page.getByText('No notification target')).toBeVisible()

    await navigate(page, '/settings/notifications/new')
    await page.getByLabel('Service', { exact: true }).selectOption('heartbeat')
    await expect(page.getByLabel('Quiet hours')).toBeHidden()
    await page.getByLabel('URL').fill('https://hc-ping.com/3f0c2a7e')
    await page.getByRole('button', { name: 'Send test' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'Sent.' })).toContainText('200 OK')
    await page.getByRole('button', { name: 'Save' }).click()
    const heartbeat = page.getByRole('table', { name: 'Notification targets' }).getByRole('row', { name: /Heartbeat/ })
    await expect(heartbeat).toContainText('every 5 minutes')
    await expect(heartbeat).toContainText('200 OK', { timeout: 20_000 })
  })

  test('PVE sends its own notifications to Steward after one run', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/settings/notifications')
    await page.getByRole('link', { name: 'Set up' }).click()
    await expect(page.getByLabel('URL of Steward')).toHaveValue(/\/api\/clusters\/home-lab\/pve-notifications$/)
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: 'Send PVE notifications to Steward' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('PVE now sends its notifications to Steward', {
      timeout: 60_000,
    })
    await navigate(page, '/settings/notifications')
    const row = page.getByRole('table', { name: 'Notifications from PVE' }).getByRole('row').last()
    await expect(row).toContainText('Test notification')
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
  })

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

  test('every rule is listed with what it needs, and a threshold can be changed', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/rules')
    // An area is open while something in it is not checked yet, and folded when all is fine.
    const fold = page.getByRole('region', { name: 'storage', exact: true }).getByRole('button', { name: /rules/ })
    if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.click()
    const rule = page.getByRole('listitem').filter({ hasText: 'storage-filling' })
    await rule.getByRole('button', { name: 'Edit' }).click()
    await rule.getByLabel('Warning level').fill('70')
    await rule.getByRole('button', { name: 'Save' }).first().click()
    await expect(rule.getByText('Warning level 70 %')).toBeVisible()
    await rule.getByLabel('Warning level').fill('7000')
    await rule.getByRole('button', { name: 'Save' }).first().click()
    await expect(rule.getByRole('alert')).toBeVisible()
    await expect(rule.getByText('Warning level 70 %')).toBeVisible()
  })

  test('a friend gets one VM and opens its console', async ({ page, signIn, openOtherTab }) => {
    await signIn(page)
    await page.getByRole('button', { name: /(More|Actions).*jellyfin/ }).click()
    await page.getByRole('menuitem', { name: 'Share' }).click()
    await page.getByLabel('User name').fill('sam')
    await openDetails(page)
    await expect(page.getByRole('row', { name: 'Open the console no yes' })).toBeVisible()
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    const details = page.getByRole('region', { name: 'Details to pass on' })
    const password = await details.getByText(/^(\w{5}-){3}\w{5}$/).innerText()
    await details.getByRole('button', { name: 'Copy' }).click()
    await expect(details).toContainText('Copied')
    expect(await accessibilityViolations(page)).toEqual([])
    expect(
      await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location.href])),
    ).not.toContain(password)

    const friend = await openOtherTab(phone)
    await friend.goto('/sign-in')
    await friend.getByLabel('User name').fill('sam@pve')
    await friend.getByLabel('Password').fill(password)
    await friend.getByRole('button', { name: 'Sign in', exact: true }).click()
    await expect(friend.getByText('1 of 1 running')).toBeVisible()
    await friend.getByRole('link', { name: 'jellyfin' }).click()
    await expect(friend.getByRole('heading', { level: 1 })).toContainText('jellyfin')
    await friend.getByRole('link', { name: 'Console' }).click()
    await expect(friend.getByRole('status').filter({ hasText: /\bconnected/i })).toBeVisible()

    await details.getByRole('link', { name: 'Show users' }).click()
    await expect(page.getByRole('listitem').filter({ hasText: 'sam@pve' })).toContainText('Use jellyfin')
    await page.goBack()
    await expect(details).toContainText('The password is no longer shown')
  })

  test('the components work by keyboard, and axe finds nothing serious while they are open', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/kit')
    const light = page.getByRole('region', { name: 'light' })
    await expect(light).toBeVisible()
    await expect(page.getByRole('region', { name: 'dark' })).toBeVisible()

    const more = light.getByRole('button', { name: 'More' })
    await more.focus()
    await page.keyboard.press('Enter')
    const away = page.getByRole('menuitem', { name: /^alder/ })
    await expect(away).toHaveAttribute('aria-disabled', 'true')
    expect(await accessibilityViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect(more).toBeFocused()

    for (const kind of ['Dialog', 'Sheet']) {
      await light.getByRole('button', { name: kind, exact: true }).click()
      await expect(page.getByRole('dialog', { name: 'Guests' })).toBeVisible()
      expect(await accessibilityViolations(page), kind).toEqual([])
      await page.keyboard.press('Escape')
      await expect(page.getByRole('dialog')).toHaveCount(0)
    }

    await light.getByRole('tab', { name: 'Guests' }).click()
    await expect(light.getByRole('tabpanel')).toHaveText('smart-home')
  })
})
