import type { Page } from '@playwright/test'
import { headline, manualStep } from '../locators.ts'
import { navigate, openDetails } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { setUpSshAccess } from '../prepare.ts'
import { expect, inOneWorld, phone, test } from '../world.ts'

test.use({ scenario: 'stale-locks' })

const node = (page: Page, name: string) => page.getByRole('region', { name: new RegExp(`^${name}`) })
const channel = '/settings/clusters/stale-locks/shell'

async function setUpAllNodes(page: Page) {
  await page.getByRole('button', { name: 'Run on 2 nodes' }).click()
  await expect(headline(page)).toHaveText('SSH access works on all 2 nodes', { timeout: 60_000 })
}

test('one press sets up all nodes and leads back, and others switch container updates, add a QDevice and remove both', async ({
  page,
  openSignedIn,
}) => {
  await openSignedIn(page, '/c/stale-locks/welcome')
  await page.getByRole('link', { name: 'Set up SSH access' }).click()
  const containers = page.getByLabel('updates inside containers')
  await expect(containers).not.toBeChecked()
  await expect(page.getByRole('link', { name: 'Read the script' })).toHaveAttribute('href', '/api/ssh-access.sh')
  await expect(page.getByText('Steward then sends the script')).toBeVisible()
  await page.getByRole('group', { name: /^Shell/ }).click()
  await page.keyboard.press('Control+u')
  await page.keyboard.type('date\n')
  await expect(page.getByText('The script did not start')).toBeVisible()
  await setUpAllNodes(page)
  expect(await accessibilityViolations(page)).toEqual([])
  await containers.check()
  await setUpAllNodes(page)
  await expect(page.getByText('container updates on')).toHaveCount(2)
  await page.getByRole('button', { name: 'Back to “Steward is set up”' }).click()
  await expect(page.getByRole('region', { name: 'SSH access' })).toContainText('Done')

  await test.step('a QDevice is set up by SSH, votes, and is removed', async () => {
    await navigate(page, '/c/stale-locks/cluster/quorum')
    await page.getByRole('link', { name: 'Set up QDevice' }).click()
    await page.getByLabel('Address of the external host').fill('192.168.1.9')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await openDetails(page)
    await page.getByRole('button', { name: 'Show commands' }).click()
    await expect(page.getByText('ssh-copy-id -i /root/.ssh/id_rsa root@192.168.1.9')).toBeVisible()
    await expect(page.getByText('Run by Steward on attic by SSH')).toBeVisible()
    await page.getByLabel('Type “pvecm qdevice setup 192.168.1.9” to confirm').fill('pvecm qdevice setup 192.168.1.9')
    await page.getByRole('button', { name: 'Set up QDevice on 192.168.1.9' }).click()
    await expect(headline(page)).toHaveText('The QDevice on 192.168.1.9 is set up')

    await navigate(page, '/c/stale-locks/cluster/quorum')
    await expect(page.getByText('QDevice connected and voting')).toBeVisible({ timeout: 60_000 })
    await page.getByRole('link', { name: 'Remove QDevice' }).click()
    await page.getByLabel('Type “pvecm qdevice remove” to confirm').fill('pvecm qdevice remove')
    await page.getByRole('button', { name: 'Remove QDevice' }).click()
    await expect(headline(page)).toHaveText('The QDevice was removed')
  })

  await navigate(page, channel)
  await page.getByRole('button', { name: 'Remove SSH access' }).click()
  await page.getByRole('button', { name: 'Run on 2 nodes' }).click()
  await expect(headline(page)).toHaveText('SSH access was removed from 2 nodes')
})

inOneWorld(() => {
  test('a changed host key is refused with advice, and a run waits for a user again, who can cancel it', async ({
    page,
    simulator,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/about')
    await setUpSshAccess(page, 'stale-locks', 'attic')
    await navigate(page, channel)
    await page.getByText('Each node by hand').click()
    const attic = node(page, 'attic')
    const verdict = attic.getByRole('heading', { level: 3 })
    const testAgain = attic.getByRole('button', { name: 'Test again' })
    // Steward soon notices a new key by itself, and a page that loads after that has no such button.
    await expect(testAgain).toBeVisible()
    await simulator.event('ssh-host-key-renew', { node: 'attic' })
    await testAgain.click()
    await expect(verdict).toHaveText('The SSH host key differs from the confirmed one')
    await expect(attic.getByText(/^SHA256:/)).toHaveCount(2)
    await expect(attic.getByText('the connection may be intercepted', { exact: false })).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])

    await navigate(page, '/c/stale-locks/guests/108/diagnose')
    await page.getByRole('button', { name: 'Unlock', exact: true }).click()
    await page.getByRole('button', { name: 'Unlock ct-backup' }).click()
    await expect(headline(page)).toHaveText('Run one command on attic to continue')
    await expect(manualStep(page)).toContainText('pct unlock 108')
    await page.getByRole('link', { name: 'set up SSH access' }).click()

    await attic.getByLabel('The host key on the node is the same').check()
    await attic.getByRole('button', { name: 'Confirm new host key' }).click()
    await expect(verdict).toHaveText(/^Host key confirmed\./)
    await attic.getByText('Remove', { exact: true }).click()
    await expect(attic.getByRole('group', { name: 'Removal commands' })).toContainText('rm -f /etc/ssh/sshd_config.d/')
    await attic.getByRole('button', { name: 'Remove SSH access to attic' }).click()
    await expect(verdict).toHaveText('Commands for this node are run manually')

    await navigate(page, '/c/stale-locks')
    await page.getByRole('link', { name: 'Unlock ct-backup: waiting for a command' }).click()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await expect(headline(page)).toHaveText('Cancelled')
  })

  test('SSH access is set up by hand, and a container’s leftover lock is removed without manual steps', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/settings/clusters/stale-locks')
    await page.getByRole('link', { name: 'Set up SSH access' }).click()
    await expect(headline(page)).toHaveText('Set up SSH access on 2 nodes')
    await page.getByText('Show the list of commands').click()
    await page.getByText('Each node by hand').click()
    await expect(page.getByText('Processes are never killed')).toBeVisible()
    await expect(page.getByText('Only changes by root@pam use SSH access', { exact: false })).toBeVisible()

    const attic = node(page, 'attic')
    const verdict = attic.getByRole('heading', { level: 3 })
    await expect(verdict).toHaveText('Commands for this node are run manually')
    await attic.getByRole('button', { name: 'Show host key' }).click()
    await expect(verdict).toHaveText('Compare the SSH host key before Steward signs in')
    // The focused button is gone, so the focus moves to the result.
    await expect(verdict).toBeFocused()
    await expect(attic.getByText(/^SHA256:[A-Za-z0-9+/]{43}$/)).toBeVisible()
    await expect(attic.getByText('ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')).toBeVisible()
    const confirm = attic.getByRole('button', { name: 'Confirm host key' })
    await expect(confirm).toHaveAttribute('aria-disabled', 'true')
    await confirm.click({ force: true })
    await attic.getByLabel('The host key on the node is the same').check()
    expect(await accessibilityViolations(page)).toEqual([])
    await confirm.click()

    await expect(verdict).toHaveText(/^Host key confirmed\./)
    const commands = attic.getByRole('group', { name: 'Installation commands' })
    await expect(commands).toContainText('/etc/ssh/steward_authorized_keys')
    await expect(commands).toContainText('sshd -t && systemctl reload ssh')
    await expect(commands).toContainText('restrict,command="/usr/local/sbin/steward-dispatch" ssh-ed25519 ')
    expect(await accessibilityViolations(page)).toEqual([])
    await attic.getByRole('button', { name: 'Test', exact: true }).click()
    await expect(verdict).toHaveText('Steward runs the listed commands on this node')
    await expect(attic.getByText(/^Last tested \d\d:\d\d$/)).toBeVisible()
    await attic.getByText(/^All \d+ checks passed$/).click()
    const probes = attic.getByRole('list', { name: 'Checks' })
    await expect(probes.getByText('File transfer')).toBeVisible()
    await expect(probes.getByText('failed', { exact: true })).toHaveCount(0)
    expect(await accessibilityViolations(page)).toEqual([])

    await navigate(page, '/c/stale-locks/guests/108/diagnose')
    await page.getByRole('button', { name: 'Unlock', exact: true }).click()
    await openDetails(page)
    await page.getByRole('button', { name: 'Show commands' }).click()
    await expect(page.getByText('Run by Steward on attic by SSH')).toBeVisible()
    await page.getByRole('button', { name: 'Unlock ct-backup' }).click()
    await page.getByRole('link', { name: 'Details' }).click()
    await expect(headline(page)).toHaveText('ct-backup was unlocked')

    // Disconnecting the cluster names the nodes that keep SSH access, with the commands.
    await navigate(page, '/settings/clusters/stale-locks')
    await page.getByRole('button', { name: 'Disconnect', exact: true }).click()
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText('key and script stay on attic.')
    await expect(dialog).toContainText('rm -f /etc/ssh/sshd_config.d/steward.conf')
    await expect(dialog).toContainText('Snapshots of save points stay')
  })

  test('a server that does not answer says so, and nothing is wider than a phone', async ({ page, openSignedIn }) => {
    await page.setViewportSize(phone.viewport)
    await openSignedIn(page, channel)
    await page.getByText('Each node by hand').click()
    const cellar = node(page, 'cellar')
    await cellar.getByLabel('Port').fill('1')
    await cellar.getByRole('button', { name: 'Show host key' }).click()
    await expect(cellar.getByRole('heading', { level: 3 })).toHaveText(/is unreachable/)
    await expect(cellar.getByText('Last attempt failed: unreachable')).toBeVisible()
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
  })
})
