import { expect, type Page } from '@playwright/test'
import { crawl, type Visit } from '../crawl.ts'
import { accessibilityViolations, desktop, fitsViewportWidth, smallTouchTargets } from '../page-checks.ts'
import { homeLabRouteParams as params, routes } from '../routes.ts'
import { inOneWorld, phone, test } from '../world.ts'

const narrowWidths = [1024, 820, 320]

async function expectToFit(page: Page, widths: readonly number[]) {
  for (const width of widths) {
    await page.setViewportSize({ width, height: 800 })
    // Charts resize a moment after the window.
    await expect.poll(() => fitsViewportWidth(page), `${page.url()} at ${width}`).toBe(true)
  }
}

/** Changes between English in the light theme and Chinese in the dark one. Colors do not depend on the language. */
async function switchLanguageAndTheme({ page, loaded }: Visit) {
  const html = page.locator('html')
  const locale = (await html.getAttribute('lang')) === 'en' ? 'zh-CN' : 'en'
  await page.emulateMedia({ colorScheme: locale === 'en' ? 'light' : 'dark' })
  // The menu stays closed, because opening it would take the focus from the page.
  const choice = page.locator(`[role=radio][lang=${locale}]`).first()
  await choice.dispatchEvent('click')
  await expect(choice).toHaveAttribute('aria-checked', 'true')
  await loaded()
}

/** Runs the checks as on a phone, which takes the page's width from its viewport tag and has a finger as the pointer. */
async function asPhone(page: Page, check: () => Promise<void>) {
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: true })
  // Playwright must know the size too, or it would not restore the previous one.
  await page.setViewportSize(phone.viewport)
  await devtools.send('Emulation.setDeviceMetricsOverride', { ...phone.viewport, deviceScaleFactor: 1, mobile: true })
  expect(
    await page.evaluate(() => [matchMedia('(pointer: coarse)').matches, document.documentElement.clientWidth]),
  ).toEqual([true, phone.viewport.width])
  await check()
  await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: false })
  await devtools.detach()
}

async function expectToSuitFingers(page: Page) {
  await expect.poll(() => fitsViewportWidth(page), `${page.url()} on a phone`).toBe(true)
  expect.soft(await smallTouchTargets(page), page.url()).toEqual([])
}

inOneWorld(() => {
  crawl(
    'in both languages and themes, axe finds nothing serious, nothing is too wide, and a finger hits each control',
    {
      params,
      routes: routes.filter((route) => route !== '/board'),
      async check(visit) {
        const { page, path, loaded } = visit
        expect(await accessibilityViolations(page), path).toEqual([])
        await expectToFit(page, narrowWidths)
        await asPhone(page, async () => {
          await loaded()
          await expectToSuitFingers(page)
          await switchLanguageAndTheme(visit)
          await expectToSuitFingers(page)
          expect(await accessibilityViolations(page), `${path} on a phone`).toEqual([])
        })
        await expectToFit(page, narrowWidths.toReversed())
        await page.setViewportSize(desktop)
        expect(await accessibilityViolations(page), path).toEqual([])
      },
    },
  )

  test('the board, which takes its language from the browser, passes the same checks', async ({ browser }) => {
    for (const [locale, colorScheme] of [
      ['en', 'light'],
      ['zh-CN', 'dark'],
    ] as const) {
      const page = await browser.newPage({ locale, colorScheme })
      await page.goto('/board')
      await expect(page.getByText(/^[A-Z0-9]{3} [A-Z0-9]{3}$/)).toBeVisible()
      await expect(page.locator('html')).toHaveAttribute('lang', locale)
      expect(await accessibilityViolations(page), locale).toEqual([])
      await expectToFit(page, narrowWidths)
      await asPhone(page, async () => {
        await expectToSuitFingers(page)
        expect(await accessibilityViolations(page), locale).toEqual([])
      })
      await page.close()
    }
  })
})
