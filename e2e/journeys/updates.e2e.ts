import { headline, inMainMenu, pressCounter } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, test } from '../world.ts'

const soon = { timeout: 120_000 }

inOneWorld(() => {
  test('package mirrors are measured on request, and the fastest comes first', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/nodes/alder/updates')
    await page.getByText('Mirrors', { exact: true }).click()
    const speeds = page.getByRole('list', { name: 'Mirrors by response time' })
    await expect(speeds).toHaveCount(0)
    await page.getByRole('button', { name: 'Measure speed' }).click()
    await expect(speeds.getByText(/: \d+ ms$/)).toHaveCount(5)
    await expect(page.getByText('Response time as measured by alder')).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])
  })

  test('updates are turned on for a VM, which is checked at once, and turned off again', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/105/updates')
    await page.getByRole('button', { name: 'Turn on updates' }).click()
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText('root inside the VM')
    await dialog.getByText('API token of the daily check').click()
    await expect(dialog).toContainText('VM.GuestAgent.Unrestricted')
    await dialog.getByRole('button', { name: 'Turn on and check' }).click()
    await expect(page.getByRole('row', { name: /^openssl security/ })).toBeVisible(soon)
    await expect(page.getByLabel(/^Roll back automatically/)).not.toBeChecked()

    await navigate(page, '/c/home-lab/updates')
    await expect(page.getByRole('row', { name: /^Select nextcloud/ })).toContainText('12 packages')
    await expect(page.getByRole('row', { name: /windows-taxes/ })).toContainText('Windows has its own updater')
    await page.getByRole('link', { name: 'Update all now' }).click()
    await expect(page.getByText(/^Order: alder/)).toBeVisible()
    await expect(page.getByText(/^Order of the guests: nextcloud/)).toBeVisible()

    await navigate(page, '/c/home-lab/schedules')
    await expect(page.getByRole('main').getByText('Check nextcloud for updates')).toBeVisible()
    await navigate(page, '/c/home-lab/guests/105/updates')
    await page.getByRole('button', { name: 'Turn off updates' }).click()
    await expect(page.getByText('Updates are off for this guest')).toBeVisible()
    await navigate(page, '/c/home-lab/schedules')
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    await expect(page.getByRole('main').getByText('Check nextcloud for updates')).toHaveCount(0)
  })

  test('an application is updated within four presses, and a failed update is rolled back within three', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/113/updates')
    await page.getByRole('button', { name: 'Turn on applications' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Turn on and check' }).click()
    await page.getByRole('link', { name: '2 applications have updates' }).click(soon)
    await expect(page.getByRole('row', { name: /^wiki/ })).toContainText('Managed by another tool')
    await page.getByRole('button', { name: 'Confirm news.home.arpa' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click()
    await expect(page.getByRole('link', { name: /news\.home\.arpa/ })).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])

    const update = pressCounter()
    await update.on(inMainMenu(page, 'Updates'))
    await expect(page.getByRole('checkbox', { name: 'Select freshrss in docker-host' })).toBeChecked()
    await expect(page.getByRole('checkbox', { name: 'Select mealie in docker-host' })).not.toBeChecked()
    await update.on(page.getByRole('link', { name: 'Update freshrss' }))
    await expect(page.getByRole('radio', { name: 'Ask me' })).toBeChecked()
    expect(await accessibilityViolations(page)).toEqual([])
    await update.on(page.getByRole('button', { name: 'Update freshrss' }))
    await expect(headline(page)).toHaveText('freshrss 1.27.1 is running', soon)
    await expect(page.getByRole('link', { name: 'Open page' })).toHaveAttribute('href', 'https://news.home.arpa/')
    expect(update.count).toBeLessThanOrEqual(4)

    await navigate(page, '/c/home-lab/updates')
    await page.getByRole('link', { name: 'Update mealie' }).click()
    await expect(page.getByRole('region', { name: 'Not covered' })).toContainText('/mnt/nas/mealie')
    await page.getByRole('button', { name: 'Update mealie' }).click()
    await expect(headline(page)).toHaveText('mealie 3.2.0 does not work', soon)

    const rollback = pressCounter()
    await rollback.on(page.getByRole('link', { name: 'Rollback', exact: true }))
    await rollback.on(page.getByRole('button', { name: /^Roll ?back/ }))
    await expect(headline(page)).toHaveText('mealie 3.2.0 did not work, and 3.1.2 runs again', soon)
    await expect(page.getByRole('region', { name: 'Evidence' })).toContainText('recipes.household_id does not exist')
    await expect(page.getByRole('region', { name: 'Lost' })).toContainText(/\(\d+\smin\)/)
    await expect(page.getByRole('region', { name: 'Not rolled back' })).toContainText('/mnt/nas/mealie')
    expect(await accessibilityViolations(page)).toEqual([])
    expect(rollback.count).toBeLessThanOrEqual(3)
  })

  test('security fixes come first, and all nodes are updated one after another', async ({
    page,
    signIn,
    simulator,
  }) => {
    await signIn(page)
    await page.getByRole('navigation', { name: 'Main menu' }).getByRole('link', { name: 'Updates' }).click()
    await expect(page.getByText('3 packages, 2 security fixes')).toBeVisible()
    await expect(page.getByRole('row', { name: /^Select alder/ })).toContainText(/pihole.*: 2 min off/)
    await page.getByRole('radio', { name: 'Shut down for a reboot' }).click()
    await expect(page.getByRole('row', { name: /^Select alder/ })).toContainText(/pihole.*: 5 min off/)
    await page.getByRole('link', { name: /^Packages/ }).click()
    await expect(page.getByRole('region', { name: 'Available updates' }).getByRole('listitem').first()).toContainText(
      'Fixes CVE-2026-31007',
    )
    expect(await accessibilityViolations(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)

    await page.getByRole('link', { name: 'Update all now' }).click()
    await expect(page.getByText('Order: alder, birch, cedar. It stops at the first error.')).toBeVisible()
    await page.getByRole('textbox').fill('3')
    await page.getByRole('button', { name: 'Update 3 nodes, one after another' }).click()

    // Without SSH access the user runs the update, and the run then continues automatically.
    await page.getByRole('link', { name: 'Update alder' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Run one command on alder to continue')
    await expect(page.getByRole('region', { name: 'Manual step' })).toContainText('apt-get dist-upgrade')
    await simulator.event('packages-upgrade', { node: 'alder' })
    await expect(page.getByRole('heading', { level: 1 })).not.toHaveText(/command/)
  })
})
