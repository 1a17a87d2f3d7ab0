import type { Locator } from '@playwright/test'
import { headline } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { fitsViewportWidth, violationsAtBothWidths } from '../page-checks.ts'
import { setUpSshAccess } from '../prepare.ts'
import { expect, fastTasks, inOneWorld, phone, test } from '../world.ts'

type Guest = { vmid: number; state: string; addresses: string[]; config: Record<string, unknown> }
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena@laptop'

const soon = { timeout: 90_000 }

/** On a phone, the next action has to be on the first screen. */
async function pressInView(target: Locator) {
  await expect(target).toBeInViewport()
  await target.click()
}

test.describe('on a phone', () => {
  test.use({ ...fastTasks, viewport: phone.viewport })

  inOneWorld(() => {
    test('the defaults lead from a cloud image to a clone with a working ssh line', async ({
      page,
      openSignedIn,
      simulator,
    }) => {
      await simulator.event('former-backup-add', { storage: 'nas', vmid: 114 })
      await openSignedIn(page, '/c/home-lab')
      await setUpSshAccess(page, 'home-lab', 'alder')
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

    test('two presses create the clone that failed, and all three show their ssh line', async ({
      page,
      simulator,
      openSignedIn,
    }) => {
      const clones = async () =>
        (await simulator.ask<{ guests: Guest[] }>('/world')).guests.filter(({ vmid }) => vmid >= 300 && vmid < 400)
      const input = { vmid: 900, name: 'web', count: 3, first: 300, gib: 20, user: 'lena', keys: [key] }
      await simulator.event('cfs-lock-take', { lock: 'storage-nas/302' })
      await openSignedIn(
        page,
        `/c/home-lab/runs/new?runbook=guest-clones&input=${encodeURIComponent(JSON.stringify(input))}`,
      )
      await page.getByRole('button', { name: /3 times$/ }).click()
      await expect(headline(page)).toHaveText('web-3 was not created: Another task is using the storage', soon)
      await expect(page.getByRole('region', { name: 'Evidence' })).toContainText('got lock request timeout')
      await expect(page.getByRole('row', { name: 'web-3' })).toContainText('Nothing was left behind')
      await simulator.event('cfs-lock-release', { lock: 'storage-nas/302' })

      await pressInView(page.getByRole('button', { name: 'Create web-3' }))
      await page.getByRole('dialog').getByRole('button', { name: 'Create web-3' }).click()

      await expect(headline(page)).toHaveText('web-1, web-2 and web-3 are running', soon)
      await expect(page.getByText('Each answers on SSH. Sign in with the key lena@laptop.')).toBeVisible()
      const made = await clones()
      expect(made.map(({ state, config }) => [state, config['lock']])).toEqual(
        Array.from({ length: 3 }, () => ['running', undefined]),
      )
      for (const { config, addresses } of made)
        await expect(page.getByRole('row', { name: String(config['name']) })).toContainText(`ssh lena@${addresses[0]}`)
      await page.getByRole('button', { name: /^Details/ }).click()
      await expect(page.getByText('Each has its own address, machine ID and host key')).toBeVisible(soon)
      expect(await violationsAtBothWidths(page)).toEqual([])
    })

    test('six presses lead from the overview to the installer of a new VM', async ({
      page,
      simulator,
      openSignedIn,
    }) => {
      await openSignedIn(page, '/c/home-lab')
      await page.getByRole('button', { name: 'Create', exact: true }).click()
      await page.getByRole('menuitem', { name: 'Create VM' }).click()
      await page.getByLabel('ISO image').last().selectOption({ label: 'debian-13.1.0-amd64-netinst.iso' })
      await page.getByRole('textbox', { name: 'Name' }).fill('office')
      await page.getByRole('button', { name: 'Show plan' }).click()
      await expect(page.getByRole('definition').first()).toContainText('debian-13.1.0-amd64-netinst.iso')
      await page.getByRole('button', { name: 'Create VM office' }).click()
      await expect(headline(page)).toHaveText('office is running', soon)
      await pressInView(page.getByRole('link', { name: 'Open console to install' }))

      const { guests } = await simulator.ask<{ guests: Guest[] }>('/world')
      const vm = guests.find(({ config }) => config['name'] === 'office')
      expect(vm).toMatchObject({
        state: 'running',
        config: { ide2: expect.stringContaining('netinst.iso'), boot: expect.stringContaining('ide2') },
      })
      await expect(page).toHaveURL(new RegExp(`/guests/${vm?.vmid}/console`))
      await expect(page.getByRole('status').filter({ hasText: /^connected/ })).toBeVisible()
      await expect(page.locator('canvas').first()).toBeVisible()
    })
  })
})
