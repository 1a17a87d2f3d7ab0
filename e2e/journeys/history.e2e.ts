import { navigate } from '../navigate.ts'
import { expect, test } from '../world.ts'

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
