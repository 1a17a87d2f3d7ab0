import { navigate } from '../navigate.ts'
import { expect, fastTasks, test } from '../world.ts'

test.use(fastTasks)

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'

test(
  'a template becomes three running guests, each with a name and an address of its own',
  { tag: '@main' },
  async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests/900')
    await page.getByRole('button', { name: 'Clone', exact: true }).click()
    await page.getByLabel('Name', { exact: true }).fill('web-#')
    await page.getByRole('link', { name: 'More options' }).click()
    await page.waitForURL(/runs\/ask/)
    await expect(page.getByRole('main').getByLabel('Name', { exact: true })).toHaveValue('web-#')
    await page.getByLabel('Number of clones').fill('3')
    await page.getByRole('button', { name: 'Next' }).click()
    // A guest without any way to sign in would be useless.
    await expect(page.getByText('No way to sign in').first()).toBeVisible()
    await page.getByLabel('SSH public keys').fill(key)
    await page.getByLabel('Spread over nodes').check()
    await page.getByRole('button', { name: 'Next' }).click()
    await expect(page.getByLabel('Boot disk')).toHaveValue('8')
    await page.getByRole('button', { name: 'Next' }).click()
    await page.getByLabel('IPv4/CIDR').fill('192.168.1.254/24')
    await expect(page.getByText('does not have enough addresses')).toBeVisible()
    await page.getByLabel('IPv4/CIDR').fill('192.168.1.150/24')
    const result = page.getByRole('complementary', { name: 'Result' })
    await expect(result.getByRole('listitem').filter({ hasText: 'web-3' })).toContainText('192.168.1.152')
    await expect(page.getByRole('list', { name: 'Steps' })).toContainText('Boot disk 8')
    await expect(result).toContainText('No other guest is configured with these addresses')
    await expect(result).toContainText('Spread by free memory')
    await expect(result).not.toContainText('has no effect')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Clone debian-13-template/ }).click()
    await page.waitForURL(/\/runs\/\d+$/)
    await expect(page.getByRole('heading', { name: 'web-1, web-2 and web-3 are running' })).toBeVisible({
      timeout: 60_000,
    })
    await navigate(page, '/c/home-lab/guests?q=web-')
    await expect(page.getByRole('row', { name: /web-2.*192\.168\.1\.151/ })).toBeVisible({ timeout: 60_000 })
    await navigate(page, '/c/home-lab/history?q=web-')
    await expect(page.getByRole('region', { name: 'Changes' }).getByRole('listitem')).toHaveText([
      /Clone debian-13-template/,
    ])
  },
)
