import type { Locator, Page } from '@playwright/test'
import { headline } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { violationsAtBothWidths, fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, phone, test } from '../world.ts'

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena@laptop'
const api = '/api/clusters/home-lab'
type Guest = { vmid: number; state: string; config: Record<string, unknown> }

async function setUpSshAccess({ request }: Page) {
  const post = async (path: string, data: object) =>
    (
      await request.post(`${api}/channel/${path}`, { data, headers: { 'x-steward': '1' }, failOnStatusCode: true })
    ).json()
  const [{ node, host, port }] = (await (await request.get(`${api}/channel`)).json()).nodes
  expect([node, host]).toEqual(['alder', '127.0.0.1'])
  await post(`${node}/host-key`, { fingerprint: (await post(node, { host, port })).nodes[0].seenHostKey })
  await post(`${node}/prove`, {})
}

test.use({ ...fastTasks, viewport: phone.viewport })

test('on a phone, the defaults lead from a cloud image to a clone with a working ssh line', async ({
  page,
  openSignedIn,
  simulator,
}) => {
  await simulator.event('former-backup-add', { storage: 'nas', vmid: 114 })
  await openSignedIn(page, '/c/home-lab')
  await setUpSshAccess(page)
  let presses = 0
  const press = (target: Locator) => {
    presses += 1
    return target.click()
  }
  await press(page.getByRole('button', { name: 'Create', exact: true }))
  await press(page.getByRole('menuitem', { name: 'New template' }))
  await page.getByLabel('SSH public keys').fill(key)
  // Otherwise the button would move when the preview grows, and a press would be lost.
  const [atTop, atEnd] = await page.getByRole('button', { name: 'Show plan' }).evaluate((button) =>
    [0, 10_000].map((y) => {
      scrollTo(0, y)
      return button.getBoundingClientRect().y
    }),
  )
  expect(Math.abs(atTop! - atEnd!)).toBeLessThan(2)
  await press(page.getByRole('button', { name: 'Show plan' }))
  await press(page.getByRole('button', { name: 'Create template debian-13' }))
  await expect(headline(page)).toHaveText('Template debian-13 is ready to clone', { timeout: 60_000 })
  await press(page.getByRole('link', { name: /^Clone/ }))
  await expect(page.getByRole('checkbox', { name: /lena@laptop/ })).toBeChecked()
  await page.getByLabel('Name', { exact: true }).fill('web')
  expect(await violationsAtBothWidths(page)).toEqual([])
  await press(page.getByRole('button', { name: 'Show plan' }))
  const confirm = page.getByRole('button', { name: /^Clone debian-13/ })
  await expect(confirm).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText('Warning')
  await press(confirm)

  // With DHCP, only the agent can have reported this address.
  await expect(page.getByText(/^ssh debian@192\.168\.1\.\d+$/).filter({ visible: true })).toBeVisible({
    timeout: 60_000,
  })
  await expect(page.getByRole('main')).toContainText('web answers on SSH', { timeout: 60_000 })
  expect(presses).toBeLessThanOrEqual(8)
  expect(await fitsViewportWidth(page)).toBe(true)
  const clone = (await simulator.ask<{ guests: Guest[] }>('/world')).guests.find(
    ({ config }) => config['name'] === 'web',
  )
  expect(clone).toMatchObject({ state: 'running', config: { ciuser: 'debian', sshkeys: encodeURIComponent(key) } })
  // The first free VMID has the backup of a removed container.
  expect(clone?.vmid).toBe(115)
  await navigate(page, '/c/home-lab')
  await expect(headline(page)).toHaveText(/^No problems/)
})
