import { expect, fastTasks, test } from '../world.ts'

test.use(fastTasks)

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
