import { expect, test } from '../world.ts'

test("a guest's IP address is copied without the clipboard API, as over plain http", async ({ page, openSignedIn }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'))
  await openSignedIn(page, '/c/home-lab/guests/103')
  expect(await page.evaluate(() => 'clipboard' in navigator)).toBe(false)
  await page.getByRole('definition').filter({ hasText: '192.168.1.123' }).getByRole('button', { name: 'Copy' }).click()
  await page.keyboard.press('Control+k')
  const search = page.getByRole('combobox', { name: 'Search' })
  await search.press('Control+v')
  await expect(search).toHaveValue('192.168.1.123')
})
