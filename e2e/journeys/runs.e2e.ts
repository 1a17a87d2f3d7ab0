import { headline, inGuestList, inMainMenu, progress } from '../locators.ts'
import { navigate, openDetails } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, phone, test } from '../world.ts'

test.describe('a hung shutdown, on a phone', () => {
  test.use({ scenario: 'hung-shutdown', ...phone })

  test(
    'a guest that ignores the power button is found stuck and rescued in three taps',
    { tag: '@main' },
    async ({ page, signIn }) => {
      await signIn(page, 'lena@pve')
      await inMainMenu(page, 'Guests').tap()
      await inGuestList(page, 'web').tap()
      await expect(page.getByText(/^shutdown hangs for/)).toBeVisible()
      // The button is on the first screen and large enough for a finger.
      const force = page
        .getByRole('group', { name: 'Actions' })
        .getByRole('button', { name: 'Force stop', exact: true })
      const box = await force.boundingBox()
      expect(box?.height).toBeGreaterThanOrEqual(44)
      expect((box?.y ?? 9999) + (box?.height ?? 0)).toBeLessThan(844)
      await force.tap()
      // Checks and consequences are shown before the button is pressed.
      await expect(
        page.getByText('Task qmshutdown of lena@pve is waiting for the guest and blocks other requests'),
      ).toBeVisible()
      await expect(
        page
          .getByRole('dialog')
          .getByText(/Unsaved data in (?!the guest).+ is lost/)
          .first(),
      ).toBeVisible()
      await openDetails(page)
      await expect(page.getByText('--overrule-shutdown 1')).toBeVisible()
      expect(await fitsViewportWidth(page)).toBe(true)
      await page.getByRole('button', { name: 'Force stop web' }).tap()
      // The page stays, shows the result, and offers the next action.
      await expect(progress(page)).toContainText('Force stop web Done')
      expect(await fitsViewportWidth(page)).toBe(true)
      expect(await accessibilityViolations(page)).toEqual([])
      await page.getByRole('button', { name: 'Start web' }).tap()
      await expect(progress(page)).toContainText('Start web Done', { timeout: 60_000 })
      await progress(page).getByRole('link', { name: 'Details' }).last().tap()
      await expect(headline(page)).toHaveText('web was started')
      await page.getByRole('button', { name: /^Details/ }).click()
      await expect(page.getByRole('region', { name: 'Log' })).toContainText('/status/start')
    },
  )

  test('a shutdown that is requested here and ignored offers the next step', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/hung-shutdown/guests/101', 'lena@pve')
    await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'Force stop' }).tap()
    await page.getByLabel('Start afterwards').check()
    await openDetails(page)
    await expect(page.getByRole('dialog')).toContainText('qm start')
    await page.getByRole('button', { name: 'Force stop web' }).tap()
    await expect(progress(page)).toContainText('Force stop web Done', { timeout: 60_000 })
    await page.getByRole('button', { name: 'Shutdown', exact: true }).tap()
    await expect(page.getByText('PVE sends an ACPI signal, which the guest may ignore.')).toBeVisible()
    await page.getByRole('button', { name: 'Shut down web' }).tap()
    // PVE gives up after its minute. The next action is offered where the shutdown was requested.
    await progress(page).getByRole('button', { name: 'Stop web', exact: true }).tap({ timeout: 60_000 })
    await page.getByRole('dialog').getByRole('button', { name: 'Stop web' }).tap()
    await expect(progress(page)).toContainText('Stop web Done', { timeout: 60_000 })
    await navigate(page, '/c/hung-shutdown/runs')
    await expect(page.getByRole('link', { name: 'Shut down web' })).toBeVisible()
    await expect(page.getByText('None', { exact: true })).toHaveCount(1)
  })
})

test.describe('locks', () => {
  test.use({ scenario: 'stale-locks' })

  test(
    'a left-over lock is proven, and cleared by root@pam for just this run',
    { tag: '@main' },
    async ({ page, openSignedIn, simulator }) => {
      await openSignedIn(page, '/c/stale-locks/guests/101', 'lena@pve')
      await page.getByRole('link', { name: 'Diagnose' }).click()
      await expect(headline(page)).toHaveText('Stale lock, no task owns it')
      await page.getByRole('button', { name: 'Unlock', exact: true }).click()
      await expect(page.getByText('Stale lock (backup): no running task on this node owns it')).toBeVisible()
      await expect(page.getByText('Some steps need root@pam.', { exact: false })).toBeVisible()
      const start = page.getByRole('button', { name: 'Unlock backup-killed' })
      await expect(start).toHaveAttribute('aria-disabled', 'true')
      await page.getByLabel('Password of root@pam').fill('not it')
      await start.click()
      await expect(page.getByRole('alert')).toBeVisible()
      const root = simulator.accounts.find(({ username }) => username === 'root@pam')
      await page.getByLabel('Password of root@pam').fill(root?.password ?? '')
      await start.click()
      await page.getByRole('link', { name: 'Details' }).click()
      await expect(headline(page)).toHaveText('backup-killed was unlocked')
      await page.getByRole('button', { name: /^Details/ }).click()
      await expect(page.getByText('PUT /nodes/attic/qemu/101/config')).toBeVisible()
    },
  )

  inOneWorld(() => {
    test('a running backup’s lock is not cleared, and its owner is named', async ({ page, openSignedIn }) => {
      await openSignedIn(page, '/c/stale-locks/guests/102')
      await page.getByRole('group', { name: 'Actions' }).getByLabel('More actions').click()
      await page.getByRole('menuitem', { name: 'Unlock' }).click()
      await expect(page.getByText(/Task vzdump of \S+ is running and holds the lock \(backup\)/)).toBeVisible()
      const start = page.getByRole('button', { name: 'Unlock backup-alive' })
      await expect(start).toHaveAttribute('aria-disabled', 'true')
      await start.click({ force: true })
      await page.goto('/c/stale-locks/runs')
      await expect(page.getByText('No changes yet')).toBeVisible()
    })

    test('a freeze is shown on every page and stops every start until it is lifted', async ({ page, signIn }) => {
      await signIn(page)
      await page.getByRole('button', { name: /^Cluster:/ }).click()
      await page.getByRole('link', { name: 'Pause all changes' }).click()
      await page.getByLabel('Reason').fill('disks are being swapped')
      expect(await accessibilityViolations(page)).toEqual([])
      await page.getByRole('button', { name: 'Pause', exact: true }).click()
      const banner = page.getByText(/Changes paused by root@pam until .*disks are being swapped/)
      await expect(banner).toBeVisible()
      expect(await accessibilityViolations(page)).toEqual([])
      await navigate(page, '/c/stale-locks/guests/111')
      await expect(banner).toBeVisible()
      await page.getByRole('button', { name: 'Reboot' }).click()
      await expect(page.getByText('changes are paused', { exact: true })).toBeVisible()
      await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
      await page.getByRole('link', { name: 'Resume changes' }).click()
      await page.getByRole('dialog').getByRole('button', { name: 'Resume changes' }).click()
      await expect(banner).toBeHidden()
    })
  })
})

test.describe('several guests', () => {
  test.use(fastTasks)

  inOneWorld(() => {
    test('are shut down and started as one run, also after a double click', async ({ page, openSignedIn }) => {
      for (const [act, title] of [
        ['Shutdown', 'Shut down 2 guests'],
        ['Start', 'Start 2 guests'],
      ] as const) {
        await openSignedIn(page, '/c/home-lab/guests')
        await page.getByLabel('Select jellyfin').check()
        await page.getByLabel('Select nextcloud').check()
        await expect(page.getByText('2 selected')).toBeVisible()
        await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: act, exact: true }).click()
        await openDetails(page)
        await expect(page.getByText('2 of 2 can be changed, 4 at a time per node')).toBeVisible()
        await page.getByRole('button', { name: title }).dblclick()
        await expect(headline(page)).toHaveText(`2 guests were ${act === 'Start' ? 'started' : 'shut down'}`, {
          timeout: 60_000,
        })
        await page.getByRole('button', { name: /^Details/ }).click()
        await expect(page.getByText('2 of 2 done')).toBeVisible()
      }
      await navigate(page, '/c/home-lab/runs')
      await expect(page.getByRole('link', { name: /guests$/ })).toHaveText(['Start 2 guests', 'Shut down 2 guests'])
    })

    test('take a snapshot by its form, and Back does not call it a failure', async ({ page, openSignedIn }) => {
      await openSignedIn(page, '/c/home-lab/runs/ask?runbook=guest-snapshot&vmid=105')
      await page.getByLabel('Name').fill('before-update')
      await page.getByRole('button', { name: 'Show plan' }).click()
      await page.getByRole('button', { name: /^Take snapshot/ }).click()
      await expect(headline(page)).toHaveText(/^Snapshot before-update of .* was taken$/, { timeout: 60_000 })
      await page.goBack()
      await expect(headline(page)).toHaveText(/^Already done: R-\d+$/)
      await page.getByRole('link', { name: /^Open R-/ }).click()
      await expect(headline(page)).toHaveText(/^Snapshot before-update of .* was taken$/)
      await page.goBack()
      await page.getByRole('button', { name: 'New plan' }).click()
      await expect(page.getByLabel('Name')).not.toHaveValue('before-update')
    })

    test('are backed up, migrated and given a snapshot, each as one change', async ({ page, openSignedIn }) => {
      for (const [verb, act] of [
        ['Backup now', /^Backup to /],
        ['Migrate', /^Migrate to alder/],
      ] as const) {
        await openSignedIn(page, '/c/home-lab/guests')
        await page.getByLabel('Select jellyfin').check()
        await page.getByLabel('Select nextcloud').check()
        const bar = page.getByRole('group', { name: 'Actions' })
        await bar.getByLabel('More actions').click()
        await page.getByRole('menuitem', { name: verb }).click()
        await page.getByRole('menuitem', { name: act }).first().click()
        await page.getByRole('button', { name: /2 guests/ }).click()
        await expect(headline(page)).toHaveText(/^2 guests (are backed up|were migrated)$/, { timeout: 90_000 })
      }

      await navigate(page, '/c/home-lab/guests')
      await page.getByLabel('Select jellyfin').check()
      await page.getByLabel('Select nextcloud').check()
      const bar = page.getByRole('group', { name: 'Actions' })
      await bar.getByLabel('More actions').click()
      await expect(page.getByRole('menuitem', { name: 'Backup now' })).toBeVisible()
      await expect(page.getByRole('menuitem', { name: 'Migrate' })).toBeVisible()
      await page.getByRole('menuitem', { name: 'Take snapshot' }).click()
      await page.getByRole('button', { name: 'Take snapshots of 2 guests' }).click()
      await expect(headline(page)).toHaveText('2 guests have a new snapshot', { timeout: 60_000 })
    })
  })
})

inOneWorld(() => {
  test('a running task can be stopped from its row', async ({ page, openSignedIn, simulator }) => {
    await simulator.event('task-start', { node: simulator.nodes[0]?.name, taskType: 'zfscreate' })
    await openSignedIn(page, '/c/home-lab/activity')
    const row = page.getByRole('row').filter({ hasText: 'zfscreate' }).first()
    await row.getByRole('button', { name: 'Stop' }).click()
    await page.getByRole('button', { name: /^Stop task zfscreate/ }).click()
    await expect(row.getByRole('button', { name: 'Stop' })).toBeHidden({ timeout: 60_000 })
    await expect(row.getByText('received interrupt')).toBeVisible()
  })

  test('a harmless change stays on its page, and can be undone there', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests')
    await expect(page.getByRole('link', { name: 'jellyfin', exact: true })).toBeVisible()
    await page.keyboard.press('Control+k')
    await page.getByRole('combobox', { name: 'Search' }).fill('shut down jellyfin')
    // Permitted actions are known a moment after the guests.
    await expect(page.getByRole('option', { name: 'Shutdown: jellyfin' })).toBeVisible()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Shut down jellyfin' }).click()
    await expect(progress(page)).toContainText('Shut down jellyfin Done', { timeout: 60_000 })
    // From the list, one click starts the guest without leaving the page.
    await navigate(page, '/c/home-lab/guests')
    const row = page.getByRole('row').filter({ has: page.getByRole('link', { name: 'jellyfin', exact: true }) })
    await row.getByRole('button', { name: 'Start jellyfin' }).click()
    await expect(progress(page)).toContainText('Start jellyfin Done', { timeout: 60_000 })
    await row.getByLabel('More actions').click()
    await page.getByRole('menuitem', { name: 'Take snapshot' }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Take snapshot/ })
      .click()
    await progress(page)
      .getByRole('status')
      .filter({ hasText: 'snapshot' })
      .getByRole('button', { name: 'Undo' })
      .click({ timeout: 60_000 })
    await expect(progress(page).getByText('Undone')).toBeVisible({ timeout: 60_000 })
    expect(await accessibilityViolations(page)).toEqual([])
  })

  test('an undo over a newer change shows what it would overwrite, and is decided by keyboard', async ({
    page,
    simulator,
    openSignedIn,
  }) => {
    const input = encodeURIComponent(JSON.stringify({ vmid: 101, set: { description: 'by Steward' } }))
    await openSignedIn(page, `/c/home-lab/runs/new?runbook=guest-config&input=${input}`)
    await page.getByRole('button', { name: /^Change .* of home-assistant/ }).click()
    const undo = page.getByRole('button', { name: 'Undo', exact: true })
    await expect(undo).toBeVisible({ timeout: 60_000 })
    await simulator.event('guest-set', { vmid: 101, config: { description: '<b>by hand</b>' } })
    await undo.press('Enter')
    await expect(page.getByText('<b>by hand</b>')).toBeVisible()
    for (const width of [1440, 390]) {
      await page.setViewportSize({ width, height: 844 })
      expect(await fitsViewportWidth(page)).toBe(true)
      expect(await accessibilityViolations(page)).toEqual([])
    }
    await page.getByRole('button', { name: 'Leave as is' }).press('Enter')
    await undo.press('Enter')
    await page.getByRole('button', { name: 'Undo anyway' }).press('Enter')
    await expect(headline(page)).toHaveText('Undone')
  })

  // A route turns the browser's cache off, so this comes after journeys that have loaded the plan's code.
  test('a plan that has changed since it was reviewed starts nothing, and the new one is shown', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/103')
    const runs = async () =>
      (await (await page.request.get('/api/clusters/home-lab/runs')).json()).map(({ id }: { id: number }) => id)
    const before = await runs()
    // Alters the first plan's identifier, as if something had changed between planning and starting.
    await page.route(
      '**/runs/plan',
      async (route) => {
        const response = await route.fetch()
        await route.fulfill({ response, json: { ...(await response.json()), hash: 'another' } })
      },
      { times: 1 },
    )
    await page.getByRole('button', { name: 'Reboot' }).click()
    await page.getByRole('button', { name: 'Reboot jellyfin' }).click()
    await expect(page.getByText('The state changed. Review the new plan.', { exact: false })).toBeVisible()
    expect(await runs()).toEqual(before)
  })

  test('a change is scheduled for the night, and can be started early', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/runs/new?runbook=many&action=reboot&guests=102.107')
    await page.getByRole('button', { name: 'Schedule', exact: true }).click()
    await expect(page.getByLabel('Start', { exact: true })).toHaveValue(/T02:00$/)
    await expect(page.getByLabel('Latest start')).toHaveValue(/T05:00$/)
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: /^Start at .*02:00$/ }).click()

    const headline = page.getByRole('heading', { level: 1 })
    await expect(headline).toHaveText(/^Starts .*02:00/)
    expect(await accessibilityViolations(page)).toEqual([])
    await inMainMenu(page, 'Overview').click()
    await page.getByRole('link', { name: /02:00 Reboot 2 guests/ }).click()
    await page.getByRole('button', { name: 'Start now' }).click()
    await expect(headline).toHaveText(/of 2 done|were rebooted/)
  })
})
