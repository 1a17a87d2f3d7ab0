import { tryFailure } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

test.use({ withPast: true })

const soon = { timeout: 60_000 }

inOneWorld(() => {
  test('a container that does not start has its cause in the headline, and runs again after two presses', async ({
    page,
    signIn,
  }) => {
    const headline = page.getByRole('heading', { level: 1 })
    await signIn(page)
    await tryFailure(page, 'Break a guest')
    await expect(headline).toHaveText('frigate failed to start: the GPU has a new name', soon)

    await page.getByRole('link', { name: 'Details' }).first().click()
    await expect(page.getByText('TASK ERROR: Device /dev/dri/card1 does not exist')).toBeVisible()
    await expect(page.getByRole('region', { name: 'Effects' })).not.toContainText('frigate is stopped')
    await page.getByRole('link', { name: 'Full log' }).click()
    await expect(page.getByRole('region', { name: 'Cause' })).toContainText('The GPU has a new name')
    await page.getByRole('link', { name: 'Overview', exact: true }).click()

    await page.getByRole('button', { name: 'Use card0 and start' }).click()
    await expect(page.getByRole('dialog')).toContainText('/dev/dri/card0,gid=44')
    await page.getByRole('button', { name: 'Repair and start frigate' }).click()
    await expect(headline).toHaveText('No problems', soon)
  })

  test('a node that crashed shows why, and the guest that stayed off is started from there', async ({
    page,
    signIn,
    simulator,
  }) => {
    const headline = page.getByRole('heading', { level: 1 })
    await signIn(page)
    await expect(headline).toHaveText('No problems', soon)
    const panic = 'kernel: Kernel panic - not syncing: Fatal exception in interrupt'
    await simulator.event('journal-write', { node: 'birch', lines: [panic] })
    await simulator.event('node-power-off', { node: 'birch' })
    await expect(headline).toContainText('birch is offline', soon)
    await simulator.event('node-power-on', { node: 'birch' })
    await expect(headline).toHaveText('birch rebooted unexpectedly: the kernel has crashed', soon)

    await page.getByRole('link', { name: 'Details' }).first().click()
    await expect(page.getByRole('region', { name: 'Evidence' })).toContainText(panic)
    const effects = page.getByRole('region', { name: 'Effects' })
    await effects.getByRole('button', { name: 'Start minecraft' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Start minecraft' }).click()
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect(effects).not.toContainText('minecraft', soon)
  })
})
