import { openDetails } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

test.use({ scenario: 'upgraded' })

test('a major upgrade is refused with its checklist, and cannot be overridden', async ({ page, openSignedIn }) => {
  await openSignedIn(page, `/c/upgraded/runs/new?runbook=node-update&input=${encodeURIComponent('{"node":"px2"}')}`)
  await expect(page.getByText('This would upgrade px2 from PVE 8 to PVE 9')).toBeVisible()
  await expect(page.getByText('pve8to9 --full')).toBeVisible()
  await openDetails(page)
  await expect(page.getByRole('button', { name: 'Override…' })).toHaveCount(0)
  expect(await accessibilityViolations(page)).toEqual([])
})

test.describe('two nodes with HA whose QDevice is gone', () => {
  test.use({ scenario: 'two-nodes' })
  test('a reboot is blocked, and starts only after the override and the typed name', async ({
    page,
    simulator,
    openSignedIn,
  }) => {
    await simulator.event('qdevice-disconnect', {})
    await openSignedIn(
      page,
      `/c/two-nodes/runs/new?runbook=node-power&input=${encodeURIComponent('{"node":"pve2","command":"reboot"}')}`,
    )
    await expect(page.getByRole('heading', { name: /HA resets pve1/ })).toBeVisible()
    await expect(page.getByRole('link', { name: 'Migrate its HA guests first' })).toBeVisible()
    await openDetails(page)
    await page.getByRole('button', { name: 'Override…' }).click()
    await expect(page.getByText(/Overridden · HA resets pve1/)).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('textbox').fill('pve2')
    await page.getByRole('button', { name: 'Reboot pve2' }).click()
    await page.waitForURL(/\/runs\/\d+$/)
    await expect(page.getByText(/Overridden · HA resets pve1/)).toBeAttached()
  })
})
