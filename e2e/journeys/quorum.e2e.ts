import { accessibilityViolations } from '../page-checks.ts'
import { expect, skippingTime, test } from '../world.ts'

test('a healthy cluster shows who votes, and is no longer shown as healthy once it has gone silent', async ({
  page,
  signIn,
  simulator,
}) => {
  await signIn(page)
  await page.getByRole('link', { name: 'Cluster', exact: true }).click()
  await page.getByRole('link', { name: 'Quorum', exact: true }).click()
  await expect(page).toHaveURL(/\/quorum$/)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Quorate, any 1 node can fail')
  const votes = page.getByRole('table', { name: 'Votes' })
  for (const node of ['alder', 'birch', 'cedar'])
    await expect(votes.getByRole('row', { name: node })).toContainText('on failure: 2 of 3 votes, quorate')
  await expect(page.getByRole('region', { name: /^QDevice/ })).toHaveCount(0)
  await expect(page.getByText('corosync-cfgtool -s')).toBeHidden()
  await expect(page.getByText('pvecm qdevice setup')).toHaveCount(0)

  await expect(page.getByRole('img', { name: 'Status: OK' })).toBeVisible()
  for (const node of ['alder', 'birch', 'cedar']) await simulator.event('pveproxy-stop', { node })
  await skippingTime(expect(page.getByText(/^Outdated: data from/)).toBeVisible({ timeout: 60_000 }))
  await expect(page.getByRole('img', { name: 'Status: OK' })).toHaveCount(0)
})

test.describe('one of two is off', () => {
  test.use({ scenario: 'two-nodes-one-down' })
  test(
    'the page shows what works, what to do, and the QDevice commands for this cluster',
    { tag: '@main' },
    async ({ page, signIn }) => {
      await signIn(page)
      await page.getByRole('link', { name: 'Cluster', exact: true }).click()
      await expect(page.getByRole('heading', { level: 1 })).toContainText('No quorum')
      await expect(page.getByText('Start, create, clone, restore, migrate')).toBeVisible()
      await expect(page.getByText('quorum returns with south')).toBeVisible()
      await expect(page.getByText('but only if no missing node is running')).toBeVisible()
      await expect(page.getByRole('button', { name: /expected/ })).toHaveCount(0)
      await page.getByRole('link', { name: 'Set up QDevice' }).click()
      // A command that is meant to be copied must not contain shell metacharacters from the input.
      await page.getByLabel('Address of the external host').fill('192.0.2.77; reboot')
      await page.getByRole('button', { name: 'Show plan' }).click()
      await expect(page.getByText('Enter an IP address, for example')).toBeVisible()
      await page.getByLabel('Address of the external host').fill('192.0.2.77')
      await page.getByRole('button', { name: 'Show plan' }).click()
      await expect(page.getByText('All nodes must be online. Offline: south')).toBeVisible()
      expect(await accessibilityViolations(page)).toEqual([])
    },
  )
})

test.describe('a network split', () => {
  test.use({ scenario: 'split' })
  test('shows each node’s own view, and never shows a responding node as offline', async ({ page, signIn }) => {
    await signIn(page)
    await page.getByRole('link', { name: 'Cluster', exact: true }).click()
    await expect(page.getByText('Check the network between left, middle ↔ right')).toBeVisible()
    await expect(page.getByText('right is online, do not use this command')).toBeVisible()
    const views = page.getByRole('table', { name: 'Votes' })
    await expect(views.getByRole('row', { name: /^left/ })).toContainText('quorate, does not see right')
    await expect(views.getByRole('row', { name: /^right/ })).toContainText('no quorum, does not see')
    expect(await accessibilityViolations(page)).toEqual([])
  })
})
