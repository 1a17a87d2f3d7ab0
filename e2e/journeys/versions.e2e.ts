import { changeDirectlyInPve } from '../change-in-pve.ts'
import { navigate } from '../navigate.ts'
import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { expect, inOneWorld, skippingTime, test } from '../world.ts'

inOneWorld(() => {
  test('a manually changed network card is shown in the versions and with the problem, and is reverted', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    test.slow()
    await openSignedIn(page, '/c/home-lab/guests/103/activity')
    await page.getByRole('link', { name: 'Compare versions' }).click()
    await skippingTime(expect(page.getByText('Settings kept since')).toBeVisible({ timeout: 60_000 }))
    await expect(page.getByText('No changes yet')).toBeVisible()

    await changeDirectlyInPve(simulator, {
      method: 'POST',
      path: '/nodes/birch/qemu/103/config',
      args: { net0: 'virtio=BC:24:11:00:00:67,bridge=vmbr9' },
    })
    const changes = page.getByRole('region', { name: 'Changes' })
    await skippingTime(expect(changes).toContainText('root@pam', { timeout: 120_000 }))
    await expect(changes).toContainText(/net0 bridge\s*vmbr0 → vmbr9/)

    await expect(changes.getByRole('link', { name: 'Put back: net0' })).toBeVisible()

    await page.goto('/c/home-lab/guests/103/activity')
    // PVE's long response to the change must not widen the page.
    await page.setViewportSize({ width: 820, height: 900 })
    await expect(page.getByRole('region', { name: 'Tasks' })).toContainText('hotplug problem')
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(820)
    await page.getByRole('link', { name: 'Summary' }).click()
    const problem = page.getByRole('article').filter({ hasText: 'pending changes' })
    await skippingTime(problem.getByRole('heading').getByRole('button').click({ timeout: 120_000 }))
    await expect(problem).toContainText(/root@pam changed net0 at \d/)
    await problem.getByRole('link', { name: 'Put back: net0' }).click()
    await page.getByRole('button', { name: 'Put back settings of jellyfin' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('The settings of jellyfin were put back', {
      timeout: 60_000,
    })
    await page.goto('/c/home-lab/versions/guest?id=103')
    await skippingTime(expect(changes).toContainText(/net0 bridge\s*vmbr9 → vmbr0/, { timeout: 120_000 }))
    await expect(changes.getByRole('link', { name: /^R-/ })).toBeVisible()
  })

  test('a manually disabled backup job is found in the cluster’s versions, and is reverted', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    test.slow()
    await openSignedIn(page, '/c/home-lab/versions/job?id=backup-5f1c2a90-3d1e')
    await skippingTime(expect(page.getByText('Settings kept since')).toBeVisible({ timeout: 60_000 }))
    await changeDirectlyInPve(simulator, {
      method: 'PUT',
      path: '/cluster/backup/backup-5f1c2a90-3d1e',
      args: { enabled: '0' },
    })
    await skippingTime(
      expect(page.getByRole('region', { name: 'Changes' })).toContainText(/enabled\s*1 → 0/, { timeout: 60_000 }),
    )

    await navigate(page, '/c/home-lab/runs')
    await page.getByRole('link', { name: 'Versions' }).click()
    await page.getByLabel('Settings', { exact: true }).selectOption('HA, jobs and cluster')
    await expect(page.getByRole('link', { name: /^Backup job backup-5f1c2a90/ })).toBeVisible()
    await page.setViewportSize({ width: 390, height: 844 })
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('link', { name: 'Put back: enabled' }).click()
    await page.getByRole('button', { name: /^Put back backup job/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Backup job .* was put back$/)
  })

  test('only the selected settings of a container’s change are reverted, and its raw lines are shown', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    test.slow()
    await openSignedIn(page, '/c/home-lab/versions/guest?id=102')
    await skippingTime(expect(page.getByText('Settings kept since')).toBeVisible({ timeout: 60_000 }))
    const config = { memory: '768', features: 'keyctl=1,nesting=1', lxc: 'lxc.cap.drop: sys_time' }
    await simulator.event('guest-set', { vmid: 102, config })
    const changes = page.getByRole('region', { name: 'Changes' })
    await skippingTime(expect(changes).toContainText(/lxc.cap.drop\s*not set → sys_time/, { timeout: 60_000 }))
    await expect(changes).toContainText('/etc/pve/lxc/102.conf')

    await page.setViewportSize({ width: 390, height: 844 })
    await changes.getByText('Choose settings').click()
    await changes.getByRole('checkbox', { name: 'memory' }).uncheck()
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await accessibilityViolations(page)).toEqual([])
    await changes.getByRole('link', { name: 'Put back: features' }).click()
    await expect(page.getByText('Only root@pam can change features')).toBeVisible()
    await expect(page.getByRole('main')).not.toContainText('768')
  })

  test('a form says that its guest was removed meanwhile', async ({ page, openSignedIn, simulator }) => {
    test.slow()
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=guest-config&vmid=103')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Edit jellyfin')
    await simulator.ask('/world', { remove: { guests: [103] } })
    await expect(page.getByText('jellyfin (103) was removed')).toBeVisible({ timeout: 60_000 })
  })
})
