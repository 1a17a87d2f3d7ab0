import type { Page } from '@playwright/test'
import { headline, pressCounter, runCommand } from '../locators.ts'
import { tryFailure } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, inOneWorld, test } from '../world.ts'

test.use({ withPast: true })

const soon = { timeout: 90_000 }
const diskRow = (page: Page, name: string) => page.getByRole('listitem', { name, exact: true })

inOneWorld(() => {
  test('a container that does not start has its cause in the headline, and runs again after two presses', async ({
    page,
    signIn,
  }) => {
    await signIn(page)
    await tryFailure(page, 'Break a guest')
    await expect(headline(page)).toHaveText('frigate failed to start: the GPU has a new name', soon)

    await page.getByRole('link', { name: 'Details' }).first().click()
    await expect(page.getByText('TASK ERROR: Device /dev/dri/card1 does not exist')).toBeVisible()
    await expect(page.getByRole('region', { name: 'Effects' })).not.toContainText('frigate is stopped')
    await page.getByRole('link', { name: 'Full log' }).click()
    await expect(page.getByRole('region', { name: 'Cause' })).toContainText('The GPU has a new name')
    await page.getByRole('link', { name: 'Overview', exact: true }).click()

    await page.getByRole('button', { name: 'Use card0 and start' }).click()
    await expect(page.getByRole('dialog')).toContainText('/dev/dri/card0,gid=44')
    await page.getByRole('button', { name: 'Repair and start frigate' }).click()
    await expect(headline(page)).toHaveText('No problems', soon)
  })

  test('the demo leads from a failed disk to a whole mirror', async ({ page, signIn }) => {
    await signIn(page)
    await tryFailure(page, 'Fail a disk')
    await expect(headline(page)).toHaveText('ZFS pool media on cedar is DEGRADED', soon)
    await page.getByRole('link', { name: 'Replace disk' }).first().click()
    await expect(diskRow(page, 'sda')).toContainText('Files in /media', soon)
    await diskRow(page, 'Missing disk').getByRole('button', { name: 'Replace disk', exact: true }).click(soon)
    await runCommand(page).click(soon)
    await expect(headline(page)).toHaveText(/in media is replaced/, soon)
    await page.getByRole('link', { name: 'Overview', exact: true }).click()
    await expect(headline(page)).toHaveText('No problems', soon)
  })

  test('the demo leads from a dead boot disk to running guests within ten presses', async ({
    page,
    signIn,
    simulator,
  }) => {
    const presses = pressCounter()
    await signIn(page)
    await tryFailure(page, 'The boot disk died')
    await expect(headline(page)).toContainText('cedar was reinstalled', soon)
    // HA takes two of the four guests to other nodes.
    const guestsOnCedar = async () =>
      (await simulator.ask<{ guests: { node: string }[] }>('/world')).guests.filter(({ node }) => node === 'cedar')
    await expect.poll(guestsOnCedar, soon).toHaveLength(2)

    await presses.on(page.getByRole('link', { name: /^Rebuild/ }).first())
    await presses.on(page.getByRole('group', { name: 'New certificate' }).getByRole('button'))
    await presses.on(page.getByRole('group', { name: 'New certificate' }).getByRole('checkbox'))
    const password = await page.getByRole('note').locator('code').innerText()
    await page.getByLabel('Root password of the new cedar').fill(password)
    await page.getByLabel('Root password of the other nodes').fill(password)
    await presses.on(page.getByRole('button', { name: 'Show plan' }))
    await expect(headline(page)).toHaveText('Rebuild cedar: 2 of 2 guests can come back', soon)
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByLabel('Type cedar to confirm').fill('cedar')
    await presses.on(page.getByRole('button', { name: 'Rebuild cedar' }))

    for (const command of ['zpool import -f media', 'mv /etc/pve/nodes/cedar/lxc/106.conf']) {
      await expect(page.getByText(command).filter({ visible: true }).first()).toBeVisible(soon)
      await presses.on(runCommand(page))
    }
    await expect(headline(page)).toHaveText('cedar is rebuilt, with 2 of 2 guests', soon)
    await presses.on(page.getByRole('button', { name: 'Resume schedules' }))
    await presses.on(page.getByRole('link', { name: 'Overview', exact: true }))
    await expect(headline(page)).toHaveText('No problems', soon)
    expect(presses.count).toBeLessThanOrEqual(10)
  })
})
