import { readFileSync } from 'node:fs'
import { headline, manualStep, runCommand } from '../locators.ts'
import { navigate, openDetails } from '../navigate.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.describe('a node is permanently dead', () => {
  test.use({ scenario: 'three-nodes-one-dead' })

  test('it is removed, and the lists that named it are corrected', async ({ page, signIn }) => {
    await signIn(page)
    await page.getByRole('link', { name: 'What to do' }).click()
    await page.getByRole('link', { name: 'Remove from cluster' }).click()
    await expect(headline(page)).toHaveText('Remove blue from the cluster')
    await expect(page.getByText('The configurations of 3 guests remain: mail, camera, photos')).toBeVisible()
    await expect(page.getByText('Cannot be undone').first()).toBeVisible()
    await page.getByLabel('Type blue to confirm').fill('blue')
    await page.getByRole('button', { name: 'Remove blue from the cluster' }).click()
    await expect(headline(page)).toHaveText('blue was removed from the cluster', { timeout: 90_000 })
  })
})

test.describe('a removed node has left guests', () => {
  test.use({ scenario: 'ghost-node' })

  inOneWorld(() => {
    test('a downloaded copy of the cluster contains no names', async ({ page, signIn }) => {
      await signIn(page)
      await expect(page.getByRole('main').getByText('walnut was removed').first()).toBeVisible()

      await navigate(page, '/about')
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Download copy' }).click(),
      ])
      expect(download.suggestedFilename()).toBe('steward-world.json')
      const text = readFileSync(await download.path(), 'utf8')
      expect(text).not.toMatch(/walnut|old-mail/)
      const { world } = JSON.parse(text)
      expect(world.guests.map(({ vmid }: { vmid: number }) => vmid)).toEqual([101, 102, 301, 302])

      // The demo does not offer to start another demo.
      await navigate(page, '/c/ghost-node/cluster/quorum')
      await expect(page.getByRole('heading', { level: 1 })).toContainText('Quorate')
      await expect(page.getByText('on a copy')).toHaveCount(0)
    })

    test('one is removed, the rest goes with the directory', async ({ page, signIn }) => {
      await signIn(page)
      await page.getByRole('link', { name: 'What to do' }).click()
      await expect(headline(page)).toHaveText('walnut')
      const mail = page
        .getByRole('region', { name: /affected$/ })
        .getByRole('listitem')
        .filter({ has: page.getByRole('link', { name: 'old-mail', exact: true }) })
      await mail.getByRole('link', { name: 'Remove', exact: true }).click()
      await expect(headline(page)).toHaveText('Remove old-mail (301)')
      await expect(page.getByText('nas:301/vm-301-disk-0.qcow2 is destroyed')).toBeVisible()
      await page.getByLabel('Type “walnut old-mail” to confirm').fill('walnut old-mail')
      await page.getByRole('button', { name: 'Remove old-mail' }).click()
      await expect(headline(page)).toHaveText(/^Run one command on \w+ to continue$/)
      await runCommand(page).click()
      await expect(headline(page)).toHaveText('old-mail (301) was removed', { timeout: 60_000 })
      await page.goBack()
      await page.goBack()
      await page.getByRole('link', { name: 'Remove directory' }).click()
      await expect(page.getByText('The configuration of old-wiki (302) is deleted')).toBeVisible()
      await page.getByLabel('Type walnut to confirm').fill('walnut')
      await page.getByRole('button', { name: 'Remove the directory of walnut' }).click()
      await runCommand(page).click()
      await expect(manualStep(page)).toContainText('302.conf')
      await page.getByRole('button', { name: 'Next command' }).click()
      await expect(manualStep(page)).toContainText('rm -r /etc/pve/nodes/walnut')
      await expect(page.getByText('continues automatically')).toBeVisible()
      await runCommand(page).click()
      await expect(headline(page)).toHaveText('The directory of walnut was removed', { timeout: 60_000 })
    })
  })
})

test.describe('a node needs maintenance', () => {
  test.use({ ...fastTasks, scenario: 'maintenance' })

  test('its guests are moved or shut down, and come back afterwards', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/maintenance/nodes/alder')
    await page.getByRole('button', { name: 'More actions: alder' }).click()
    await page.getByRole('menuitem', { name: 'Migrate all guests' }).click()
    await expect(headline(page)).toHaveText('Migrate all guests off alder')
    await expect(page.getByText('hostpci0 is a local device of this node')).toBeVisible()
    await expect(page.getByText('HA moves 1 guest: shop')).toBeVisible()
    await page.getByRole('button', { name: 'Migrate all guests off alder' }).click()
    await expect(page.getByText('2 of 3 finished')).toBeVisible({ timeout: 60_000 })
    await runCommand(page).click()
    await expect(headline(page)).toHaveText('The guests were migrated off alder', { timeout: 90_000 })
    await page.getByRole('link', { name: 'Migrate guests back to alder' }).click()
    const start = page.getByRole('button', { name: 'Migrate guests back to alder' })
    await expect(async () => {
      // If Steward reads the maintenance state only now, the plan has changed and is shown again.
      if (await start.isVisible()) await start.click()
      await expect(page.getByText('waiting for a command')).toBeVisible({ timeout: 20_000 })
    }).toPass({ timeout: 90_000 })
    await runCommand(page).click()
    await expect(headline(page)).toHaveText('The guests are back on alder', { timeout: 90_000 })
  })
})

test.describe('corosync.conf', () => {
  test.use({ scenario: 'maintenance' })

  inOneWorld(() => {
    test('votes and links are edited in a form, and the plan shows the difference', async ({ page, openSignedIn }) => {
      await openSignedIn(page, '/c/maintenance/cluster/quorum')
      await page.getByRole('button', { name: 'Edit links and votes' }).click()
      const alder = page.getByRole('group', { name: 'alder' })
      await alder.getByLabel('Votes').fill('2')
      await page.getByRole('link', { name: 'Show plan' }).click()
      await expect(headline(page)).toHaveText('Change corosync links and votes')
      await expect(page.getByText('alder quorum_votes')).toBeVisible()
      await expect(page.getByText('Online afterwards: 4 votes, 3 needed')).toBeVisible()
      await page.getByLabel('Type corosync.conf to confirm').fill('corosync.conf')
      await page.getByRole('button', { name: 'Change corosync links and votes' }).click()
      await expect(manualStep(page)).toContainText('nano /etc/pve/corosync.conf.new')
      await expect(page.getByText('continues automatically')).toBeVisible()
      await runCommand(page).click()
      await manualStep(page).getByText('^X Exit').waitFor()
      await manualStep(page).getByRole('textbox').focus()
      // Down to the votes of the first node, then to the version.
      for (const [lines, digit] of [
        [9, '2'],
        [23, '4'],
      ] as const) {
        for (let line = 0; line < lines; line += 1) await page.keyboard.press('ArrowDown')
        for (const key of ['End', 'Backspace', digit]) await page.keyboard.press(key)
      }
      for (const key of ['Control+x', 'y']) await page.keyboard.press(key)
      await page.getByRole('button', { name: 'Next command' }).click()
      await runCommand(page).click()
      await expect(headline(page)).toHaveText('The corosync links and votes were changed', { timeout: 60_000 })
    })

    test('when corosync does not start, its journal says why, and the node gets the cluster’s file', async ({
      page,
      openSignedIn,
      simulator,
    }) => {
      await simulator.event('corosync-file-set', { node: 'hazel', text: 'totem {\n' })
      await simulator.event('corosync-stop', { node: 'hazel' })
      await openSignedIn(page, '/c/maintenance/nodes/hazel')
      await page.getByRole('button', { name: 'Start service hazel' }).click()
      await openDetails(page)
      await page.getByRole('dialog').getByRole('link', { name: 'Full plan' }).click()
      await expect(headline(page)).toHaveText('Start corosync on hazel')
      await page.getByRole('button', { name: 'Start corosync on hazel' }).click()
      await page.getByRole('link', { name: 'Repair corosync.conf on hazel' }).click({ timeout: 90_000 })
      await page.getByLabel('Type hazel to confirm').fill('hazel')
      await page.getByRole('button', { name: 'Repair corosync.conf on hazel' }).click()
      await expect(manualStep(page)).toContainText(/scp -o .* root@\S+:\/etc\/pve\/corosync\.conf/)
      await expect(page.getByText('continues automatically')).toBeVisible()
      await runCommand(page).click()
      await expect(headline(page)).toHaveText('corosync.conf on hazel is repaired', { timeout: 60_000 })
    })
  })
})
