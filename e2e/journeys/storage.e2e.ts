import { readFile } from 'node:fs/promises'
import { navigate, openDetails } from '../navigate.ts'
import { fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.use(fastTasks)

test.describe('a new owner', () => {
  test.use({ scenario: 'single-node' })

  inOneWorld(() => {
    test('of a single node needs no votes, and is never shown "quorum lost"', async ({ page, signIn }) => {
      await signIn(page)
      await expect(page.getByRole('list', { name: 'At a glance' })).toContainText('Storage')
      await expect(page.getByText('If a node fails')).toHaveCount(0)
      await expect(page.getByText(/quorum (is )?lost/i)).toHaveCount(0)

      await page.getByRole('link', { name: 'Cluster', exact: true }).click()
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Standalone node')
      await expect(page.getByText(/pvecm/)).toHaveCount(0)
    })

    test('gets the form back, without its password, after PVE has refused the storage', async ({
      page,
      openSignedIn,
    }) => {
      await openSignedIn(page, '/c/single-node/runs/ask?runbook=storage-add')
      await page.getByLabel('Type').selectOption('cifs')
      await page.getByLabel('Server').fill('192.168.1.99')
      await page.locator('[name=share]').fill('backup')
      await page.getByLabel('User name').fill('lena')
      await page.getByLabel('Password').fill('correct horse')
      await page.getByRole('button', { name: 'Show plan' }).click()
      await page.getByRole('button', { name: /^Add storage/ }).click()
      await page.getByRole('link', { name: 'Edit values' }).click()
      await expect(page.getByLabel('Server')).toHaveValue('192.168.1.99')
      await expect(page.getByLabel('Password')).toHaveValue('')
      expect(await page.evaluate('JSON.stringify(sessionStorage)')).not.toContain('horse')
    })

    test('edits a storage in the form that a repair links to', async ({ page, openSignedIn }) => {
      const given = encodeURIComponent('{"storage":"local"}')
      await openSignedIn(page, `/c/single-node/runs/ask?runbook=storage-edit&given=${given}`)
      await expect(page.getByLabel('Enabled')).toBeChecked()
      await expect(page.getByLabel('New password')).toHaveCount(0)
      await page.getByLabel('Keep yearly').fill('7')
      await page.getByRole('button', { name: 'Show plan' }).click()
      // The storage has kept all backups so far.
      await page.getByLabel('Type local to confirm').fill('local')
      await page.getByRole('button', { name: /^Edit storage/ }).click()
      await expect(page.getByRole('heading', { name: 'Storage local was changed' })).toBeVisible()
    })

    test('adds an encrypted Backup Server, backs up a guest and downloads one of its files', async ({
      page,
      openSignedIn,
    }) => {
      await openSignedIn(page, '/c/single-node/backups/setup')
      await page.getByRole('button', { name: 'Add storage' }).click()
      await page.getByLabel('Type').selectOption('pbs')
      await page.getByLabel('Server').fill('192.168.1.6')
      await page.getByLabel('User name').fill('pve@pbs')
      await page.getByLabel('Password').fill('correct horse')
      await page.getByLabel('Datastore').fill('home')
      await page.getByText('Encrypt backups').click()
      const key = page.waitForEvent('download')
      await page.getByRole('button', { name: 'Generate and download key' }).click()
      expect(JSON.parse(await readFile(await (await key).path(), 'utf8'))).toHaveProperty('fingerprint')
      await openDetails(page)
      await expect(page.getByText('The ID pbs is free')).toBeVisible()
      expect(await fitsViewportWidth(page)).toBe(true)
      await page.getByRole('button', { name: 'Add storage' }).click()

      await page.getByRole('button', { name: 'Create backup job' }).click({ timeout: 90_000 })
      await page
        .getByRole('group', { name: 'Create backup job' })
        .getByRole('button', { name: 'Create backup job' })
        .click()
      await page.getByRole('button', { name: 'Backup now' }).click()
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^Back ?up / })
        .click()
      await expect(page.getByText(/^Backup from .* on pbs$/)).toBeVisible({ timeout: 90_000 })

      await navigate(page, `/c/single-node/guests/${new URL(page.url()).searchParams.get('vmid')}/backups`)
      await page.getByRole('link', { name: 'Single files' }).first().click()
      await page.getByRole('link', { name: 'root.pxar.didx', exact: true }).click()
      await page.getByRole('link', { name: 'home', exact: true }).click()
      await expect(page.getByRole('table')).toContainText('<b>"draft"')
      const file = page.waitForEvent('download')
      await page.getByRole('link', { name: /^Download.*notes\.txt/ }).click()
      expect((await file).suggestedFilename()).toBe('notes.txt')
      expect(await readFile(await (await file).path(), 'utf8')).toBe('Water the plants.\n')

      await navigate(page, '/c/single-node/findings')
      await page.getByRole('button', { name: 'Key is saved' }).click()
      await page.getByLabel('Where is the copy?').fill('password manager')
      await page.getByRole('dialog').getByRole('button', { name: 'Key is saved' }).click()
      await expect(page.getByRole('button', { name: 'Key is saved' })).toHaveCount(0)
    })
  })
})
