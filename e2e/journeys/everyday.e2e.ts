import { navigate } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, fastTasks, test } from '../world.ts'

test.use(fastTasks)

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const soon = { timeout: 60_000 }

test('a running container’s disk is moved, and a template is cloned, each in a dialog', async ({
  page,
  openSignedIn,
  simulator,
}) => {
  const dialog = page.getByRole('dialog')
  await simulator.event('storage-set', { storage: 'nas', content: 'backup,images,iso,rootdir' })
  await openSignedIn(page, '/c/home-lab/guests/102/hardware?edit=rootfs-move')
  await page.getByRole('combobox', { name: /storage/i }).selectOption('nas')
  await page.getByRole('button', { name: 'Shut down, move and start' }).click()
  await expect(dialog).toContainText('pihole stops, then starts again')
  await dialog.getByRole('button', { name: /^Shut down pihole/ }).click()
  await expect(page.getByRole('region', { name: 'Running changes' })).toContainText('Done', soon)
  const { guests } = await simulator.ask<{ guests: { vmid: number }[] }>('/world')
  expect(guests.find(({ vmid }) => vmid === 102)).toMatchObject({
    state: 'running',
    disks: [expect.stringMatching(/^nas:/)],
  })

  await navigate(page, '/c/home-lab/guests/900')
  await page.getByRole('button', { name: 'Clone', exact: true }).click()
  await dialog.getByLabel('Name', { exact: true }).fill('wiki')
  await dialog.getByLabel('SSH public keys').fill(key)
  await expect(dialog.getByRole('button', { name: 'Clone', exact: true })).toBeEnabled()
  expect(await accessibilityViolations(page)).toEqual([])
  await dialog.getByRole('button', { name: 'Clone', exact: true }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('wiki is running', soon)
})
