import type { Page } from '@playwright/test'
import { fitsViewportWidth, onEveryRoute, accessibilityViolations } from '../every-route.ts'
import { noProblemsHeadline, expect, test } from '../world.ts'

test.setTimeout(600_000)
// These are the longest tests. Run serially, they would hold up the end of the suite.
test.describe.configure({ mode: 'parallel' })

/**
 * Opening a page is the slowest step, so each is checked in one visit, in both themes or languages and at all widths.
 */
async function look(page: Page, route: string, themes: readonly ('light' | 'dark')[]) {
  for (const colorScheme of themes) {
    await page.emulateMedia({ colorScheme })
    const about = themes.length === 1 ? 'words' : colorScheme === 'light' ? 'all' : 'colours'
    expect(await accessibilityViolations(page, about), `${route}, ${colorScheme}`).toEqual([])
  }
  const wide = page.viewportSize() ?? { width: 1440, height: 900 }
  for (const width of [1024, 820, 320]) {
    await page.setViewportSize({ width, height: 800 })
    // Charts resize a moment after the window.
    await expect.poll(() => fitsViewportWidth(page), { message: `${route} at ${width}`, timeout: 5_000 }).toBe(true)
  }
  await page.setViewportSize(wide)
}

test('axe finds nothing serious on any route in either theme, and none is wider than the window', async ({
  page,
  signIn,
}) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await onEveryRoute(page, (route) => look(page, route, ['light', 'dark']))
})

test.describe('in Chinese', () => {
  test.use({ locale: 'zh-CN' })
  test('axe finds nothing serious on any route, and none is wider than the window', async ({ page, signIn }) => {
    await signIn(page)
    await onEveryRoute(page, (route) => look(page, route, ['dark']))
  })
})
