import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { navigate } from '../navigate.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.use(fastTasks)

test('a cloud image becomes a tested template, without a shell', { tag: '@main' }, async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/guests')
  await page.getByRole('button', { name: 'Create', exact: true }).click()
  await page.getByRole('menuitem', { name: 'New template' }).click()
  await expect(page.getByRole('radio', { name: /^Debian 13/ })).toBeChecked()
  const next = page.getByRole('button', { name: 'Next', exact: true })
  // Without a password or key, no user could sign in.
  await next.click()
  await expect(page.getByRole('alert')).toContainText('Enter an SSH key')
  await page.getByLabel('SSH keys from GitHub account').fill('octocat')
  // The defaults of all later steps suffice.
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText(/alder, nas.*2 cores.*User debian/)
  expect(await accessibilityViolations(page)).toEqual([])
  await next.click()
  await expect(page.getByText('the change waits for you to run one command')).toBeVisible()
  await page.getByRole('button', { name: /First boot/ }).click()
  await page.getByLabel('Install the guest agent').uncheck()
  await page.getByRole('button', { name: 'Show plan' }).click()
  // The form's preview has the same sentences, so wait for the plan.
  await expect(page.getByRole('button', { name: 'Create template debian-13' })).toBeVisible()
  await expect(page.getByText('Debian 13 (20261026-2643) from cloud.debian.org, 419 MiB')).toBeVisible()
  await expect(page.getByText('Sign in as debian with 1 SSH key')).toBeVisible()
  expect(await fitsViewportWidth(page)).toBe(true)
  await page.getByRole('button', { name: 'Create template debian-13' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Template debian-13 is ready to clone', {
    timeout: 60_000,
  })

  // The image has no guest agent, so the test clone gets an address that is free.
  await page.getByRole('link', { name: 'Test debian-13 with a clone' }).click()
  await page.getByLabel('Free IP address for the test').fill('192.168.1.77/24')
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: 'Test debian-13 with a clone' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The test of debian-13 has finished', {
    timeout: 60_000,
  })
  await expect(page.getByText('192.168.1.77 answers: SSH-2.0-OpenSSH').first()).toBeVisible()
  await navigate(page, '/c/home-lab/guests/templates')
  await expect(page.getByRole('link', { name: 'debian-13', exact: true })).toBeVisible()
  await page.getByRole('link', { name: 'Guests' }).click()
  await expect(page.getByRole('link', { name: /^jellyfin/ })).toBeVisible()
  await expect(page.getByText('debian-13-test')).toHaveCount(0)
})

inOneWorld(() => {
  test('the library shows outdated templates and what blocks a removal, and a rebuild’s plan survives a reload', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests')
    await page.getByRole('link', { name: 'Templates' }).click()
    const old = page.getByRole('row', { name: /debian-13-template/ })
    await old.getByRole('button', { name: 'Ask the vendor' }).click()
    await expect(old).toContainText('Newer image of 26 Oct')
    await expect(old).toContainText('1 linked clone', { timeout: 60_000 })
    expect(await accessibilityViolations(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)
    await old.getByRole('button', { name: /More actions/ }).click()
    await expect(page.getByText('Linked clones need it: docker-host')).toBeVisible()
    await page.keyboard.press('Escape')
    await old.getByRole('link', { name: 'Rebuild' }).click()
    await expect(page.getByLabel('Name', { exact: true })).toHaveValue('debian-13-template-2')
    const mirror = page.getByLabel('Download from')
    await expect(mirror.getByRole('option')).toHaveText([/Official server/, /NJU/, /USTC/, /Other mirror/])
    await mirror.selectOption('ustc')

    await expect(page.getByRole('radio', { name: /^Debian 13/ })).toBeChecked()
    const next = page.getByRole('button', { name: 'Next', exact: true })
    await page.getByLabel('SSH keys from GitHub account').fill('octocat')
    await next.click()
    await expect(page.getByLabel('Storage for the disk')).toHaveValue('nas')
    await next.click()
    await expect(page.getByLabel('Disk size')).toHaveValue('8')
    await next.click()
    await expect(page.getByLabel('User')).toHaveValue('home')
    await page.getByLabel('Install the guest agent').uncheck()
    await page.getByRole('button', { name: 'Show plan' }).click()
    const start = page.getByRole('button', { name: 'Create template debian-13-template-2' })
    await expect(start).toBeVisible()
    await page.reload()
    await start.click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(
      'Template debian-13-template-2 is ready to clone',
      {
        timeout: 60_000,
      },
    )
    await navigate(page, '/c/home-lab/guests/templates')
    const rebuilt = page.getByRole('row', { name: /debian-13-template-2/ })
    await rebuilt.getByRole('button', { name: 'Ask the vendor' }).click()
    await expect(rebuilt).toContainText('up to date')
    await expect(page.getByRole('row', { name: /debian-13-template 900/ })).toBeVisible()
    await page.getByRole('link', { name: 'New template' }).click()
    await expect(mirror).toHaveValue('ustc')
  })

  test('a copy of a running guest becomes a template, and the guest keeps running', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests/105')
    await page.getByRole('button', { name: 'More actions: nextcloud' }).click()
    await page.getByRole('menuitem', { name: 'Convert to template' }).click()
    await expect(page.getByLabel('Template name')).toHaveValue('nextcloud-template')
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Show plan' }).click()
    await expect(page.getByText('nextcloud stays as it is, a full clone becomes the template')).toBeVisible()
    await page.getByRole('button', { name: 'Make a template from a copy of nextcloud' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('A template was made from a copy of nextcloud', {
      timeout: 120_000,
    })
    await navigate(page, '/c/home-lab/guests/templates')
    await expect(page.getByRole('row', { name: /nextcloud-template/ })).toContainText('nextcloud')
    await navigate(page, '/c/home-lab/guests/105')
    await expect(page.getByText(/^running for /).first()).toBeVisible()
  })
})
