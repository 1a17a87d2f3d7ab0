import { headline } from '../locators.ts'
import { navigate, openDetails } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.setTimeout(240_000)
test.use({ ...fastTasks, scenario: 'joinable' })

const password = 'steward-demo'

inOneWorld(() => {
  test('several clusters are one page, the first entry of the cluster switch', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/joinable')
    await page.getByRole('button', { name: /joinable/ }).click()
    await page.getByRole('link', { name: 'All clusters' }).click()
    await expect(page.getByRole('row', { name: /joinable/ })).toContainText('1 online')
    await expect(page.getByRole('row', { name: /second/ })).toContainText('Not signed in')
    expect(await accessibilityViolations(page)).toEqual([])
  })

  test('a standalone node becomes a cluster, and another one joins it with its guest', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    await openSignedIn(page, '/c/joinable/cluster')
    await page.getByRole('link', { name: 'Create cluster' }).click()
    await page.getByLabel('Cluster name').fill('home')
    await expect(page.getByLabel('Address for link 0')).toHaveValue('192.168.1.11')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await openDetails(page)
    await page.getByRole('button', { name: 'Show commands' }).click()
    await expect(page.getByText('pvecm create home --link0 192.168.1.11')).toBeVisible()
    await expect(page.getByText('Only one corosync link', { exact: false })).toBeVisible()
    await page.getByRole('button', { name: 'Create cluster home' }).click()
    await expect(headline(page)).toHaveText('Cluster home was created')

    await simulator.event('guest-set', { vmid: 101, node: 'second', disksOn: 'second' })
    await page.getByRole('link', { name: 'Join a node' }).click()
    await page.getByRole('link', { name: 'Sign in to second to choose it' }).click()
    await page.getByLabel('User name').fill('root')
    await page.getByLabel('Password', { exact: true }).fill(password)
    await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    const third = simulator.nodes.find(({ name }) => name === 'third')
    await page.getByLabel('Address of the joining node').fill(`https://${third?.host}:${third?.port}/#v1`)
    await page.getByRole('button', { name: 'Show certificate' }).click()
    await expect(page.getByText('Already confirmed for connection third')).toBeVisible()
    await page.getByRole('radio', { name: /^second/ }).check()
    await page.getByLabel('Password of root@pam on the joining node').fill(password)
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Next' }).click()
    await page.getByLabel('Password of root@pam in the cluster').fill('wrong')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await expect(page.getByText('Could not sign in to first as root@pam', { exact: false })).toBeVisible()
    await expect(page.getByText('second has 1 guest: pihole (101)', { exact: false })).toBeVisible()
    await page.getByRole('button', { name: 'Edit values' }).click()
    await page.getByRole('button', { name: 'Back' }).click()
    await page.getByLabel('Bring its guests along', { exact: false }).check()
    await page.getByRole('button', { name: 'Next' }).click()
    await page.getByLabel('Password of root@pam in the cluster').fill(password)
    await page.getByRole('button', { name: 'Show plan' }).click()
    await expect(page.getByText('The name second is free in the cluster')).toBeVisible()
    await expect(page.getByText('Back up pihole to local')).toBeVisible()
    expect(await fitsViewportWidth(page)).toBe(true)
    await page.getByLabel('Type second to confirm').fill('second')
    await page.getByRole('button', { name: 'Join second to cluster home' }).click()
    await expect(headline(page)).toHaveText('second has joined cluster home', { timeout: 120_000 })

    await navigate(page, '/c/joinable/guests/101')
    await expect(headline(page)).toContainText('pihole')
    await expect(page.getByRole('link', { name: 'second' }).first()).toBeVisible()

    // The connection of the single node is now part of the cluster's.
    await navigate(page, '/settings/clusters')
    await expect(page.getByRole('link', { name: 'joinable' })).toBeVisible()
    await expect(page.getByRole('link', { name: 'second' })).toHaveCount(0)

    await navigate(page, '/c/joinable/cluster/quorum')
    await expect(headline(page)).toHaveText(/^Quorate/)
  })
})
