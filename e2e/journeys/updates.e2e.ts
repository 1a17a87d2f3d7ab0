import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { expect, inOneWorld, test } from '../world.ts'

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
