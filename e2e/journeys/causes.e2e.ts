import { expect, test } from '../world.ts'

test.use({ withPast: true })

test('a container that does not start has its cause in the headline, and runs again after two presses', async ({
  page,
}) => {
  const headline = page.getByRole('heading', { level: 1 })
  const soon = { timeout: 60_000 }
  await page.goto('/')
  await page.getByRole('button', { name: 'Enter the demo' }).click()
  await page.getByRole('button', { name: 'Break a guest' }).click()
  await expect(headline).toHaveText('frigate failed to start: the GPU has a new name', soon)

  await page.getByRole('link', { name: 'Details' }).first().click()
  await expect(page.getByText('TASK ERROR: Device /dev/dri/card1 does not exist')).toBeVisible()
  await page.getByRole('link', { name: 'Full log' }).click()
  await expect(page.getByRole('region', { name: 'Cause' })).toContainText('The GPU has a new name')
  await page.getByRole('link', { name: 'Overview', exact: true }).click()

  await page.getByRole('button', { name: 'Use card0 and start' }).click()
  await expect(page.getByRole('dialog')).toContainText('/dev/dri/card0,gid=44')
  await page.getByRole('button', { name: 'Repair and start frigate' }).click()
  await expect(headline).toHaveText('No problems', soon)
})
