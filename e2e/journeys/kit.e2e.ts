import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

test('the components work by keyboard, and axe finds nothing serious while they are open', async ({
  page,
  openSignedIn,
}) => {
  await openSignedIn(page, '/kit')
  const light = page.getByRole('region', { name: 'light' })
  await expect(light).toBeVisible()
  await expect(page.getByRole('region', { name: 'dark' })).toBeVisible()

  const more = light.getByRole('button', { name: 'More' })
  await more.focus()
  await page.keyboard.press('Enter')
  const away = page.getByRole('menuitem', { name: /^alder/ })
  await expect(away).toHaveAttribute('aria-disabled', 'true')
  expect(await accessibilityViolations(page)).toEqual([])
  await page.keyboard.press('Escape')
  await expect(page.getByRole('menu')).toHaveCount(0)
  await expect(more).toBeFocused()

  for (const kind of ['Dialog', 'Sheet']) {
    await light.getByRole('button', { name: kind, exact: true }).click()
    await expect(page.getByRole('dialog', { name: 'Guests' })).toBeVisible()
    expect(await accessibilityViolations(page), kind).toEqual([])
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  }

  await light.getByRole('tab', { name: 'Guests' }).click()
  await expect(light.getByRole('tabpanel')).toHaveText('smart-home')
})
