import { navigate } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { setUpSshAccess } from '../prepare.ts'
import { expect, test } from '../world.ts'

test.describe('with SSH access', () => {
  // The node waits 90 s for the user's confirmation.
  test.use({ speed: 2 })

  test('a network change only stays if a user confirms it', async ({ page, simulator, openSignedIn }) => {
    await simulator.event('network-stage', { node: 'birch', iface: 'vmbr0', set: { mtu: '1492' } })
    await openSignedIn(page, '/about')
    await setUpSshAccess(page, 'home-lab', 'birch')
    await navigate(page, `/c/home-lab/runs/new?runbook=network-apply&input=${encodeURIComponent('{"node":"birch"}')}`)
    await expect(page.getByText(/^Unless the change is confirmed within 90 s/)).toBeVisible()
    await page.getByRole('textbox').fill('birch')
    await page.getByRole('button', { name: 'Apply network changes on birch' }).click()
    const title = page.getByRole('heading', { level: 1 })
    await expect(title).toHaveText('Confirm the change to keep it', { timeout: 60_000 })
    await expect(page.getByRole('timer')).toHaveText(/^\d+ s left$/)
    expect(await accessibilityViolations(page)).toEqual([])
    await page.setViewportSize({ width: 390, height: 844 })
    expect(await fitsViewportWidth(page)).toBe(true)
    await page.getByRole('button', { name: 'Keep', exact: true }).press('Enter')
    await expect(title).toHaveText('The network changes on birch are applied', { timeout: 60_000 })
  })
})
