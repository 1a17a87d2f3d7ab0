import { navigate } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.use(fastTasks)

test.setTimeout(150_000)

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const soon = { timeout: 60_000 }

/** The header of an empty 8 GiB qcow2 image without a backing file. */
function image(): Buffer {
  const file = Buffer.alloc(1_500_000)
  file.write('QFI\xfb', 'latin1')
  file.writeUInt32BE(3, 4)
  file.writeUInt32BE(16, 20)
  file.writeBigUInt64BE(8n * 1024n ** 3n, 24)
  file.writeBigUInt64BE(65_536n, 40)
  return file
}

inOneWorld(() => {
  test('a disk image becomes a VM, and a disk of another one, without a shell', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    await simulator.event('storage-set', { storage: 'local', content: 'iso,vztmpl,backup' })
    await openSignedIn(page, '/c/home-lab/guests')
    await page.getByRole('button', { name: 'Create', exact: true }).click()
    await page.getByRole('menuitem', { name: 'Import disk' }).click()
    await page.getByLabel('Storage for the image file').selectOption('local')
    // The storage does not accept imports yet. Enabling that is a separate change, with its own plan.
    const allow = page.getByRole('button', { name: 'Enable content type Import on local' })
    await allow.click()
    await page.getByRole('dialog').getByRole('button', { name: 'Enable content type Import on local' }).click()
    const input = page.locator('input[type=file]')
    await expect(input).toBeAttached({ timeout: 30_000 })

    const choose = (name: string, buffer: Buffer) =>
      input.setInputFiles({ name, mimeType: 'application/octet-stream', buffer })
    await choose('haos.qcow2.xz', Buffer.from('fd377a585a00', 'hex'))
    await expect(page.getByText("xz -dk 'haos.qcow2.xz'")).toBeVisible()
    await choose('my server.img', image())
    await expect(page.getByText('Disk of 8 GiB, stored as my_server.qcow2')).toBeVisible()
    await page.getByRole('button', { name: 'Upload', exact: true }).click()
    await expect(page.getByLabel('Image file', { exact: true })).toHaveValue('local:import/my_server.qcow2', {
      timeout: 30_000,
    })
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await expect(page.getByLabel('Name', { exact: true })).toHaveValue('my-server')
    expect(await fitsViewportWidth(page)).toBe(true)
    await page.getByRole('button', { name: 'Show plan' }).click()
    await expect(page.getByText('my_server.qcow2, 1 disk, 8 GiB')).toBeVisible()
    await page.getByRole('button', { name: 'Import disk as my-server' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('The disk was imported as my-server', {
      timeout: 60_000,
    })

    await navigate(page, '/c/home-lab/guests/101/hardware')
    await page.getByRole('link', { name: 'Import disk' }).click()
    await expect(page.getByLabel('Import to')).toHaveValue('existing')
    await page.getByLabel('Storage for the image file').selectOption('local')
    await page.getByLabel('Image file', { exact: true }).selectOption('local:import/my_server.qcow2')
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: 'Import disk to home-assistant' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('The disk was imported to home-assistant', {
      timeout: 60_000,
    })
    // One run deletes the uploaded image that is left over.
    await page.getByRole('link', { name: 'Delete my_server.qcow2' }).click()
    await page.getByRole('button', { name: 'Delete my_server.qcow2 from local' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('my_server.qcow2 was deleted from local', {
      timeout: 60_000,
    })
  })

  test('an ISO image is downloaded from a URL on the storage’s page', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/storage/alder/nas')
    await page.getByRole('link', { name: 'Download from URL' }).click()
    await page.getByLabel('URL', { exact: true }).fill('https://downloads.example.org/redirect/rescue.iso')
    await expect(page.getByLabel('Content')).toHaveValue('iso')
    await expect(page.getByLabel('Storage')).toHaveValue('nas')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await expect(page.getByText('Redirected by downloads.example.org')).toBeVisible()
    await page.getByRole('button', { name: 'Download rescue.iso to nas' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('rescue.iso was downloaded to nas', {
      timeout: 60_000,
    })
  })

  test('Create VM leads to a running Home Assistant OS and its web page', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=vm-create')
    await page.getByRole('link', { name: 'Use a ready-made system' }).click()
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: 'Create VM haos' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Home Assistant OS is running', {
      timeout: 90_000,
    })
    await expect(page.getByRole('link', { name: 'Open page' })).toHaveAttribute('href', /^http:\/\/[\d.]+:8123$/)
    await expect(page.getByRole('button', { name: 'Start at boot' })).toBeHidden()
  })

  test('a container is made unprivileged, and only its original is offered for removal', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    await simulator.event('guest-set', { vmid: 107, config: { unprivileged: 0 } })
    await openSignedIn(page, '/c/home-lab/guests/107/options')
    await page.getByText('Make unprivileged').click()
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Make .* unprivileged/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toContainText('is unprivileged now', { timeout: 60_000 })
    await expect(page.getByRole('link', { name: /^Go back to 107/ })).toBeVisible()
    await expect(page.getByRole('link', { name: /^Remove / })).toHaveText([/^Remove the original, 107/])
  })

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
})
