import { headline, inMainMenu, runCommand } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

const soon = { timeout: 120_000 }

inOneWorld(() => {
  test('a full root disk is freed from the node’s page, in its terminal', async ({ page, signIn, simulator }) => {
    await signIn(page)
    await simulator.event('mount-point-fill', { node: 'alder', storage: 'nas', bytes: 70 * 1024 ** 3 })
    await simulator.event('status-refresh', {})
    await page.getByRole('link', { name: 'Free up space' }).first().click(soon)
    await page.getByRole('checkbox', { name: /hidden under \/mnt\/pve\/nas/ }).check()
    await page.getByRole('link', { name: 'Show plan' }).click()
    await page.getByLabel('Type alder to confirm').fill('alder')
    await page.getByRole('button', { name: /^Free up space on the root disk/ }).click()
    await runCommand(page).click(soon)
    await expect(headline(page)).toHaveText('The root disk of alder is cleaned up', soon)
    await page.getByRole('link', { name: 'Overview', exact: true }).click()
    await expect(headline(page)).toHaveText(/^No problems/)
  })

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

  test('a node that was shut down here says by whom, and can be woken', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/nodes/birch')
    await page.getByRole('group', { name: 'Actions' }).getByText('Shutdown').click()
    await page.getByLabel('Type birch to confirm').fill('birch')
    await page.getByRole('button', { name: 'Shut down birch' }).click()
    await expect(page).toHaveURL(/runs\/\d+/)
    await navigate(page, '/c/home-lab')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('birch was shut down by root', soon)
    await expect(page.getByRole('button', { name: 'Wake birch' })).toBeVisible()
  })
})

test('a node that crashed shows why, and the guest that stayed off is started from there', async ({
  page,
  signIn,
  simulator,
}) => {
  await signIn(page)
  await expect(headline(page)).toHaveText('No problems', soon)
  const panic = 'kernel: Kernel panic - not syncing: Fatal exception in interrupt'
  await simulator.event('journal-write', { node: 'birch', lines: [panic] })
  await simulator.event('node-power-off', { node: 'birch' })
  await expect(headline(page)).toContainText('birch is offline', soon)
  await simulator.event('node-power-on', { node: 'birch' })
  await expect(headline(page)).toHaveText('birch rebooted unexpectedly: the kernel has crashed', soon)

  await page.getByRole('link', { name: 'Details' }).first().click()
  await expect(page.getByRole('region', { name: 'Evidence' })).toContainText(panic)
  const effects = page.getByRole('region', { name: 'Effects' })
  await effects.getByRole('button', { name: 'Start minecraft' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Start minecraft' }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(effects).not.toContainText('minecraft', soon)
})
