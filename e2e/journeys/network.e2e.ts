import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { inMainMenu } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { expect, test } from '../world.ts'

test('a USB network card is found and added to the bridge, and the rollback is shown before it is applied', async ({
  page,
  signIn,
  simulator,
}) => {
  await simulator.event('card-plug', { node: 'birch', unlisted: true })
  await signIn(page)
  await inMainMenu(page, 'Nodes').click()
  // Scoped to the table, because the overview's links would match until the list has loaded.
  await page.getByRole('table').getByRole('link', { name: 'birch', exact: true }).click()
  await page.getByRole('link', { name: 'Network', exact: true }).click()
  const network = page.getByRole('region', { name: 'Network' })
  await expect(network).toContainText('jellyfin')
  await expect(network).not.toContainText('enx00e04c680001')
  await network.getByText('A network card is not listed').click()
  await network.getByRole('button', { name: 'Look for new cards' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Look for new network cards on birch' }).click()
  await network.getByRole('link', { name: 'Add to vmbr0' }).click({ timeout: 60_000 })
  await expect(page.getByRole('checkbox', { name: /enx00e04c680001/ })).toBeChecked()
  await page.getByRole('button', { name: 'Show plan' }).click()
  await expect(page.getByText('birch is reached through vmbr0')).toBeVisible()
  await page.getByRole('button', { name: 'Edit vmbr0 on birch' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('vmbr0 on birch is saved as a pending change', {
    timeout: 60_000,
  })

  await page.getByRole('link', { name: 'Apply network changes on birch' }).click()
  await expect(page.getByText(/pvesh set \/nodes\/birch\/network\/vmbr0 .*--bridge_ports enp2s0$/)).toBeVisible()
  await page.getByRole('textbox').fill('birch')
  await page.getByRole('button', { name: 'Apply network changes on birch' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The network changes on birch are applied', {
    timeout: 60_000,
  })
  await page.getByRole('main').getByRole('link', { name: 'birch', exact: true }).first().click()
  await page.getByRole('link', { name: 'Network', exact: true }).click()
  await expect(network).not.toContainText('Pending changes')
  await expect(network).not.toContainText('Not in use')
})

test.describe('with SSH access', () => {
  // The node waits 90 s for the user's confirmation.
  test.use({ speed: 2 })

  test('a network change only stays if a user confirms it', async ({ page, simulator, openSignedIn }) => {
    await simulator.event('network-stage', { node: 'birch', iface: 'vmbr0', set: { mtu: '1492' } })
    await openSignedIn(page, '/settings/clusters/home-lab/shell')
    await page.getByRole('button', { name: 'Run on 3 nodes' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('SSH access works on all 3 nodes', {
      timeout: 60_000,
    })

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
