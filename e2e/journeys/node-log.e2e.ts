import { navigate } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, skippingTime, test } from '../world.ts'

inOneWorld(() => {
  test('a node’s ranking marks a guest that has stopped since', async ({ page, openSignedIn, simulator }) => {
    await openSignedIn(page, '/c/home-lab/nodes/cedar')
    await expect(page.getByLabel(/^Memory.*by guest/i)).toContainText('nextcloud')
    await simulator.event('guest-set', { vmid: 105, state: 'stopped' })
    await expect(page.getByLabel(/^Memory.*by guest/i)).toContainText(/nextcloud.*stopped/, { timeout: 60_000 })
  })

  test('a stopped service appears in the live log, and its problem leads to its unit and time', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    await openSignedIn(page, '/c/home-lab/nodes/alder/log')
    const log = page.getByRole('log')
    await expect(log).toContainText('cron.hourly')
    await simulator.event('pvestatd-stop', { node: 'alder' })
    const stopped = log.getByText('Stopped pvestatd.service.')
    await expect(stopped).toBeInViewport()

    await page.getByRole('searchbox', { name: 'Search the log' }).fill('PVESTATD stopped')
    await expect(page).toHaveURL(/q=PVESTATD/)
    await expect(log).not.toContainText('cron.hourly')
    await expect(stopped).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])

    await navigate(page, '/c/home-lab/findings')
    // The problem about its statistics may come first, but is then grouped below this one.
    const problem = page.getByRole('article').filter({ hasText: 'pvestatd is not running on alder' })
    await skippingTime(problem.getByRole('heading').getByRole('button').click({ timeout: 90_000 }))
    await page.getByRole('link', { name: 'Log of alder at that time' }).click()
    await expect(page).toHaveURL(/\/log\?unit=pvestatd&at=\d+$/)
    await expect(log.getByText('Selected time')).toBeInViewport()
    await expect(stopped).toBeInViewport()
    await expect(log).not.toContainText('cron.hourly')
    await page.setViewportSize({ width: 390, height: 844 })
    expect(await fitsViewportWidth(page)).toBe(true)
  })
})
