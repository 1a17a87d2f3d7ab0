import { navigate, openDetails } from '../navigate.ts'
import { readFile } from 'node:fs/promises'
import { fitsViewportWidth } from '../page-checks.ts'
import { expect, fastTasks, inOneWorld, test } from '../world.ts'

test.use(fastTasks)

test.describe('a new owner', () => {
  test.use({ scenario: 'single-node' })

  inOneWorld(() => {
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

test.describe('two nodes', () => {
  test.use({ scenario: 'two-nodes' })

  test('a storage, a replication job and a pool are edited in place', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/two-nodes/storage/pve1/nas/options')
    await page.getByRole('button', { name: /^Edit.*Backup retention/ }).click()
    await page.getByLabel('Keep monthly').fill('6')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page.getByText('keep-daily=7,keep-monthly=6,keep-weekly=4', { exact: true })).toBeVisible()

    await navigate(page, '/c/two-nodes/backups/replication')
    await page.getByRole('button', { name: 'Add replication job' }).click()
    await page.getByLabel('Guest', { exact: true }).selectOption('103')
    await page.getByRole('group').getByRole('button', { name: 'Add replication job' }).click()
    const job = page.getByRole('list', { name: 'Replication' }).getByRole('listitem').filter({ hasText: 'wiki' })
    await job.getByRole('button', { name: /^Edit/ }).click()
    await page.getByLabel('Schedule').fill('*/5')
    await expect(page.getByRole('button', { name: 'Apply' })).toBeEnabled()
    // Somebody else edits the job while its plan is open.
    const post = async (path: string, data: object) =>
      (await page.request.post(`/api/clusters/two-nodes/${path}`, { headers: { 'x-steward': '1' }, data })).json()
    const theirs = { runbook: 'replication-edit', input: { id: '103-0', schedule: '*/20' } }
    const { id } = await post('runs', {
      ...theirs,
      hash: (await post('runs/plan', theirs)).hash,
      key: crypto.randomUUID(),
    })
    await expect
      .poll(async () => (await (await page.request.get(`/api/clusters/two-nodes/runs/${id}`)).json()).state)
      .toBe('succeeded')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page.getByText('Review the new plan')).toBeVisible()
    await expect(page.getByRole('row', { name: 'Schedule */20 */5' })).toBeVisible()
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(job).toContainText('Every 5 minutes')

    await navigate(page, '/c/two-nodes/cluster/pools')
    await page.getByRole('button', { name: 'Add pool' }).click()
    await page.getByLabel('Name').fill('steward-restore-tests')
    await page.getByRole('group').getByRole('button', { name: 'Add pool' }).click()
    await page.getByText('Steward’s own (1)').click()
    await expect(page.getByRole('list', { name: 'Steward’s own' })).toContainText('No guests')
  })
})
