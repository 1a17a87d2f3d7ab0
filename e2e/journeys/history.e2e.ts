import { navigate } from '../navigate.ts'
import { headline } from '../locators.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
  test('from what changed since yesterday to the history of a guest', async ({ page, signIn }) => {
    await signIn(page)
    const recent = page.getByRole('region', { name: 'Since yesterday' })
    await expect(recent).toContainText('frigate: Rebooted')
    await recent.getByRole('link', { name: 'Activity' }).click()
    await page.getByRole('radio', { name: '7 days' }).click()
    await expect(page).toHaveURL(/history\?days=/)
    const rows = page.getByRole('region', { name: 'Changes' }).getByRole('listitem')
    await expect(rows.filter({ hasText: 'frigate Rebooted' })).toHaveCount(1)
    await expect(rows.filter({ hasText: /guests Backed up to nas/ }).first()).toContainText('Every night')

    await navigate(page, '/c/home-lab/guests/102/activity')
    const history = page.getByRole('region', { name: /^History/ })
    await expect(history).toContainText('recorded since')
    await expect(history.getByRole('img', { name: /recorded since/ })).toBeVisible()
    await expect(history).toContainText('Usage of /')
  })

  test('a change is undone from its row in Activity', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=guest-config&vmid=104')
    await page.getByLabel('Cores').fill('3')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Change .*paperless/ }).click()
    await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible({ timeout: 60_000 })
    await navigate(page, '/c/home-lab/history')
    await expect(headline(page)).toHaveText('Activity')
    const row = page.getByRole('listitem').filter({ hasText: /paperless.*cores/i })
    await expect(row.getByRole('button', { name: 'Undo' })).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])
    await row.getByRole('button', { name: 'Undo' }).click()
    await expect(row.filter({ hasText: /undone/i })).toBeVisible({ timeout: 60_000 })
  })
})
