import { isNotTooWide, seriousFindings } from '../every-route.ts'
import { expect, test } from '../world.ts'

test.use({ speed: 1 })

test('the screen of a guest is shown, and what is typed arrives there', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/guests/105')
  await page.getByRole('link', { name: 'Console' }).click()
  await expect(page.getByRole('status').filter({ hasText: 'connected' })).toBeVisible()
  const screen = page.locator('canvas').first()
  const before = await screen.screenshot()
  await page.keyboard.type('lena')
  await expect.poll(async () => (await screen.screenshot()).equals(before)).toBe(false)
  expect(await seriousFindings(page)).toEqual([])
  expect(await isNotTooWide(page)).toBe(true)

  await page.goto('/c/home-lab/nodes/alder')
  await page.getByRole('link', { name: 'Shell' }).click()
  await expect(page.getByRole('status').filter({ hasText: 'connected' })).toBeVisible()
})
