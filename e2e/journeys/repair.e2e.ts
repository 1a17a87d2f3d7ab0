import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { headline, manualStep } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { expect, phone, test } from '../world.ts'

test.describe('a node is dead, on a phone', () => {
  test.use({ scenario: 'three-nodes-one-dead', ...phone })

  test('one of its guests is started on another node by hand, once the node is declared off', async ({
    page,
    signIn,
    simulator,
  }) => {
    await signIn(page)
    await expect(headline(page)).toHaveText('blue is offline')
    await page.getByRole('link', { name: 'What to do' }).tap()
    await expect(headline(page)).toHaveText('blue')
    await expect(page.getByText('local-lvm:vm-303-disk-0 exists only on blue')).toBeVisible()
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
    const mail = page.getByRole('listitem').filter({ has: page.getByRole('link', { name: 'mail', exact: true }) })
    const start = mail.getByRole('link', { name: /^Start on / })
    const target = ((await start.textContent()) ?? '').replace('Start on ', '')
    await start.tap()
    await expect(headline(page)).toHaveText(`Start mail on ${target}`)
    // Silence proves nothing; only a user can confirm that the node is off.
    await expect(page.getByText('blue does not answer, which does not prove that it is off')).toBeVisible()
    await expect(page.getByText('blue is powered off and stays off')).toBeVisible()
    const go = page.getByRole('button', { name: `Start mail on ${target}` })
    await expect(go).toHaveAttribute('aria-disabled', 'true')
    await page.getByLabel('Type blue to confirm').fill('blue')
    expect(await fitsViewportWidth(page)).toBe(true)
    await go.tap()
    await expect(headline(page)).toHaveText(`Run one command on ${target} to continue`)
    const moved = `mv /etc/pve/nodes/blue/qemu-server/301.conf /etc/pve/nodes/${target}/qemu-server/301.conf`
    await expect(manualStep(page)).toContainText(moved)
    await simulator.event('guest-set', { vmid: 301, node: target })
    await expect(headline(page)).toHaveText(`mail was started on ${target}`, { timeout: 90_000 })
    await navigate(page, '/c/three-nodes-one-dead/nodes/blue')
    await expect(page.getByRole('region', { name: 'Changed since it failed' })).toContainText(`Start mail on ${target}`)
  })
})

test.describe('one of two nodes is off', () => {
  test.use({ scenario: 'two-nodes-one-down' })

  test(
    'the other node regains quorum alone once the first is declared off',
    { tag: '@main' },
    async ({ page, signIn, simulator }) => {
      await signIn(page)
      await page
        .getByRole('link', { name: /^(Open quorum|What to do)$/ })
        .first()
        .click()
      await expect(headline(page)).toHaveText('No quorum: nothing can be started or changed')
      await page.getByRole('link', { name: 'Lower expected votes' }).click()
      await expect(headline(page)).toHaveText('Lower expected votes to 1')
      await page.getByLabel('Type south to confirm').fill('south')
      await page.getByRole('button', { name: 'Lower expected votes to 1' }).click()
      await expect(headline(page)).toHaveText('Run one command on north to continue')
      await expect(manualStep(page)).toContainText('pvecm expected 1')
      await simulator.event('quorum-expected', { node: 'north', votes: 1 })
      await expect(headline(page)).toHaveText('Quorum is back, with 1 expected vote', { timeout: 60_000 })
      await expect(page.getByText('Do not restart corosync on north').first()).toBeVisible()
    },
  )
})

test.describe('a node is permanently dead', () => {
  test.use({ scenario: 'three-nodes-one-dead' })

  test('it is removed, and the lists that named it are corrected', async ({ page, signIn }) => {
    await signIn(page)
    await page.getByRole('link', { name: 'What to do' }).click()
    await page.getByRole('link', { name: 'Remove from cluster' }).click()
    await expect(headline(page)).toHaveText('Remove blue from the cluster')
    await expect(page.getByText('The configurations of 3 guests remain: mail, camera, photos')).toBeVisible()
    await page.getByLabel('Type blue to confirm').fill('blue')
    await page.getByRole('button', { name: 'Remove blue from the cluster' }).click()
    await expect(headline(page)).toHaveText('blue was removed from the cluster', { timeout: 90_000 })
  })
})

test.describe('a removed node has left guests', () => {
  test.use({ scenario: 'ghost-node' })

  test('one is removed, the rest goes with the directory', async ({ page, signIn, simulator }) => {
    await signIn(page)
    await page.getByRole('link', { name: 'What to do' }).click()
    await expect(headline(page)).toHaveText('walnut')
    const mail = page.getByRole('listitem').filter({ has: page.getByRole('link', { name: 'old-mail', exact: true }) })
    await mail.getByRole('link', { name: 'Remove', exact: true }).click()
    await expect(headline(page)).toHaveText('Remove old-mail (301)')
    await expect(page.getByText('nas:301/vm-301-disk-0.qcow2 is destroyed')).toBeVisible()
    await page.getByLabel('Type “walnut old-mail” to confirm').fill('walnut old-mail')
    await page.getByRole('button', { name: 'Remove old-mail' }).click()
    await expect(headline(page)).toHaveText(/^Run one command on \w+ to continue$/)
    const target = /on (\w+) to/.exec((await headline(page).textContent()) ?? '')?.[1]
    await simulator.event('guest-set', { vmid: 301, node: target })
    await expect(headline(page)).toHaveText('old-mail (301) was removed', { timeout: 60_000 })
    await page.goBack()
    await page.goBack()
    await page.getByRole('link', { name: 'Remove directory' }).click()
    await expect(page.getByText('The configuration of old-wiki (302) is deleted')).toBeVisible()
    await page.getByLabel('Type walnut to confirm').fill('walnut')
    await page.getByRole('button', { name: 'Remove the directory of walnut' }).click()
    await expect(manualStep(page)).toContainText('rm -r /etc/pve/nodes/walnut')
    await expect(page.getByText('continues automatically')).toBeVisible()
    await simulator.event('node-folder-remove', { node: 'walnut' })
    await expect(headline(page)).toHaveText('The directory of walnut was removed', { timeout: 60_000 })
  })
})

test.describe('a node needs maintenance', () => {
  test.use({ scenario: 'maintenance' })

  test('its guests are moved or shut down, and come back afterwards', async ({ page, openSignedIn, simulator }) => {
    await openSignedIn(page, '/c/maintenance/nodes/alder')
    await page.getByRole('button', { name: 'More actions: alder' }).click()
    await page.getByRole('menuitem', { name: 'Migrate all guests' }).click()
    await expect(headline(page)).toHaveText('Migrate all guests off alder')
    await expect(page.getByText('hostpci0 is a local device of this node')).toBeVisible()
    await expect(page.getByText('HA moves 1 guest: shop')).toBeVisible()
    await page.getByRole('button', { name: 'Migrate all guests off alder' }).click()
    await expect(page.getByText('2 of 3 finished')).toBeVisible({ timeout: 60_000 })
    await simulator.event('node-maintenance', { node: 'alder', on: true })
    await expect(headline(page)).toHaveText('The guests were migrated off alder', { timeout: 90_000 })
    await page.getByRole('link', { name: 'Migrate guests back to alder' }).click()
    const start = page.getByRole('button', { name: 'Migrate guests back to alder' })
    await expect(async () => {
      // If Steward reads the maintenance state only now, the plan has changed and is shown again.
      if (await start.isVisible()) await start.click()
      await expect(page.getByText('waiting for a command')).toBeVisible({ timeout: 20_000 })
    }).toPass({ timeout: 90_000 })
    await simulator.event('node-maintenance', { node: 'alder', on: false })
    await expect(headline(page)).toHaveText('The guests are back on alder', { timeout: 90_000 })
  })
})

test.describe('corosync.conf', () => {
  test.use({ scenario: 'maintenance' })

  test('votes and links are edited in a form, and the plan shows the difference', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    await openSignedIn(page, '/c/maintenance/quorum')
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
    const text = 'nodelist {\n  node {\n name: alder\n quorum_votes: 2\n }\n}\ntotem {\n config_version: 4\n}\n'
    await simulator.event('corosync-write', { text })
    await expect(headline(page)).toHaveText('The corosync links and votes were changed', { timeout: 60_000 })
  })
})

test.describe('corosync does not start', () => {
  test.use({ scenario: 'maintenance' })

  test('its journal says why, and the node gets the cluster’s file', async ({ page, openSignedIn, simulator }) => {
    await simulator.event('corosync-file-set', { node: 'hazel', text: 'totem {\n' })
    await simulator.event('corosync-stop', { node: 'hazel' })
    await openSignedIn(page, '/c/maintenance/nodes/hazel')
    await page.getByRole('button', { name: 'Start service hazel' }).click()
    await page.getByRole('dialog').getByRole('link', { name: 'Full plan' }).click()
    await expect(headline(page)).toHaveText('Start corosync on hazel')
    await page.getByRole('button', { name: 'Start corosync on hazel' }).click()
    await page.getByRole('link', { name: 'Repair corosync.conf on hazel' }).click({ timeout: 90_000 })
    await page.getByLabel('Type hazel to confirm').fill('hazel')
    await page.getByRole('button', { name: 'Repair corosync.conf on hazel' }).click()
    await expect(manualStep(page)).toContainText(/scp -o .* root@\S+:\/etc\/pve\/corosync\.conf/)
    await expect(page.getByText('continues automatically')).toBeVisible()
    await simulator.event('corosync-file-set', { node: 'hazel' })
    await simulator.event('corosync-start', { node: 'hazel' })
    await expect(headline(page)).toHaveText('corosync.conf on hazel is repaired', { timeout: 60_000 })
  })
})

test.describe('a node dies during a migration, on a phone', () => {
  test.use({ scenario: 'healthy', ...phone })

  test('the change asks for a decision, says where the guest is, and links to the node', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    await openSignedIn(page, '/c/healthy/nodes/beech')
    await page.getByRole('button', { name: 'More actions: beech' }).tap()
    await page.getByRole('menuitem', { name: 'Migrate all guests' }).tap()
    await page.getByRole('button', { name: /^Migrate all guests/ }).tap()
    await expect(page).toHaveURL(/runs\/\d+$/)
    await simulator.event('node-power-off', { node: 'beech' })
    const guests = page.getByRole('region', { name: 'Where the guests are now' })
    await expect(guests).toContainText('files is still on beech, which is offline', { timeout: 100_000 })
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
    await guests.getByRole('link', { name: 'Recover the guests of beech' }).tap()
    await expect(page.getByRole('link', { name: 'Remove from cluster' })).toBeVisible()
  })
})
