import { runCommand } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

// The past includes SSH access.
test.use({ withPast: true })

const soon = { timeout: 90_000 }

test('a container gets a share and a GPU, each tested as the user of its service', async ({ page, openSignedIn }) => {
  const headline = page.getByRole('heading', { level: 1 })
  const add = page.getByRole('button', { name: 'Add and test' })
  await openSignedIn(page, '/c/home-lab/guests/104')
  // The demo sets up its SSH access in the background.
  const accessStates = async () => {
    const { nodes } = await (await page.request.get('/api/clusters/home-lab/channel')).json()
    return new Set(nodes.map(({ state }: { state: string }) => state))
  }
  await expect.poll(accessStates, soon).toEqual(new Set(['proven']))
  await page.getByRole('link', { name: 'Add share or device' }).click()
  await page.getByRole('radio', { name: /documents/ }).check()
  await page.getByLabel('NAS user').fill('scanner')
  await page.getByLabel('Password').fill('correct horse')
  await expect(page.getByText('The node mounts the share for paperless')).toBeVisible(soon)
  expect(await accessibilityViolations(page)).toEqual([])
  await add.click()
  await expect(headline).toHaveText('paperless can read and write /mnt/documents', soon)
  expect(await accessibilityViolations(page)).toEqual([])

  await navigate(page, '/c/home-lab/guests/104/attach')
  await page.getByRole('radio', { name: /photos/ }).check()
  await add.click()
  // An NFS share needs the line that refuses a start without it.
  await runCommand(page).click(soon)
  await expect(headline).toHaveText('paperless can read /mnt/photos, but not write', soon)
  await expect(page.getByText('On the NAS, give user ID 101000 access')).toBeVisible()

  await navigate(page, '/c/home-lab/guests/106/attach?kind=pci')
  await page.getByRole('radio', { name: /Intel/ }).check()
  await add.click()
  await expect(headline).toContainText('unifi can open', soon)
})
