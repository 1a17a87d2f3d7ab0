import { headline } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

const soon = { timeout: 60_000 }

test('the plan of a wizard survives a reload', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/runs/ask?runbook=template-create')
  await page.getByLabel('SSH keys from GitHub account').fill('octocat')
  await page.getByRole('button', { name: 'Show plan' }).click()
  const start = page.getByRole('button', { name: 'Create template debian-13' })
  await expect(start).toBeVisible()
  await page.reload()
  await expect(start).toBeVisible()
})

test('a Windows VM gets its drivers without leaving the form', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/runs/ask?runbook=vm-create')
  await page.getByLabel('Name', { exact: true }).fill('desktop')
  await page.getByLabel('Guest OS').selectOption('windows')
  await page.getByLabel('ISO image', { exact: true }).selectOption({ index: 2 })
  await page.getByRole('button', { name: 'Download virtio-win.iso' }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Download virtio-win.iso/ })
    .click()
  await expect(page.getByLabel('VirtIO driver ISO')).toHaveValue(/:iso\/virtio-win.iso$/, soon)
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: /^Create.* desktop/ }).click()
  await expect(page.getByRole('row', { name: /desktop/ })).toContainText(/on \w+ · next backup/, soon)
})

test('a change is undone from its row in Activity', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/runs/ask?runbook=guest-config&vmid=104')
  await page.getByLabel('Cores').fill('3')
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: /^Change .*paperless/ }).click()
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible(soon)
  await navigate(page, '/c/home-lab/history')
  await expect(headline(page)).toHaveText('Activity')
  const row = page.getByRole('listitem').filter({ hasText: /paperless.*cores/i })
  await expect(row.getByRole('button', { name: 'Undo' })).toBeVisible()
  expect(await accessibilityViolations(page)).toEqual([])
  await row.getByRole('button', { name: 'Undo' }).click()
  await expect(row.filter({ hasText: /undone/i })).toBeVisible(soon)
})

test('pages leave out what does not apply', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/backups')
  await expect(page.getByRole('row', { name: /paperless/ }).first()).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText('needs PBS')
  await navigate(page, '/c/home-lab/guests/104/snapshots')
  await expect(page.getByRole('link', { name: 'Create save point' })).toBeVisible()
  await page.getByRole('button', { name: 'More actions: paperless' }).click()
  await expect(page.getByRole('menuitem', { name: 'Remove' })).toBeEnabled()
  await expect(page.getByRole('menuitem', { name: /^Edit|Test restore|save point/ })).toHaveCount(0)
})

test('a node’s ranking marks a guest that has stopped since', async ({ page, openSignedIn, simulator }) => {
  await openSignedIn(page, '/c/home-lab/nodes/cedar')
  await expect(page.getByLabel(/^Memory.*by guest/i)).toContainText('nextcloud')
  await simulator.event('guest-set', { vmid: 105, state: 'stopped' })
  await expect(page.getByLabel(/^Memory.*by guest/i)).toContainText(/nextcloud.*stopped/, soon)
})

test('a node that was shut down here says by whom, and can be woken', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/nodes/birch')
  await page.getByRole('group', { name: 'Actions' }).getByText('Shutdown').click()
  await page.getByLabel('Type birch to confirm').fill('birch')
  await page.getByRole('button', { name: 'Shut down birch' }).click()
  await expect(page).toHaveURL(/runs\/\d+/)
  await navigate(page, '/c/home-lab')
  await expect(headline(page)).toHaveText('birch was shut down by root', soon)
  await expect(page.getByRole('button', { name: 'Wake birch' })).toBeVisible()
})
