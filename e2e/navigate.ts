import type { Page } from '@playwright/test'

/** The board is an app of its own. */
const isOutsideApp = (address: string) => address.endsWith('/board')

/**
 * Opens a path in the app of a signed-in user, at a quarter of the cost of `page.goto`. It goes through the not-found
 * page, so that no locator can match the previous page afterwards. Cached data stays, so use `page.goto` before
 * a check that nothing has changed.
 */
export async function navigate(page: Page, path: string): Promise<void> {
  if (isOutsideApp(path) || isOutsideApp(page.url())) {
    await page.goto(path)
    return
  }
  await page.evaluate(async (target) => {
    const heading = () => document.querySelector('h1')?.textContent
    const isNotFound = () => /^(Page not found|页面不存在)$/.test(heading() ?? '')
    const waitFor = async (what: string, condition: () => boolean) => {
      const limit = AbortSignal.timeout(60_000)
      while (!condition()) {
        if (limit.aborted) throw new Error(`Waited for ${what}, but the heading is "${heading()}"`)
        await new Promise((done) => setTimeout(done, 10))
      }
    }
    await waitFor('the app', () => heading() !== undefined)
    history.pushState(null, '', `${/^\/c\/[^/?]+/.exec(target)?.[0] ?? '/c/nowhere'}/nothing`)
    await waitFor('the not-found page', isNotFound)
    history.replaceState(null, '', target)
    await waitFor(target, () => !isNotFound())
  }, path)
}

/** Breaks something in the demo's lab. */
export async function tryFailure(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Try a failure' }).click()
  await page.getByRole('button', { name }).click()
}

/** Opens the Details of a plan, unless an earlier plan has left them open. */
export async function openDetails(page: Page): Promise<void> {
  const fold = page.getByRole('button', { name: /^Details/ })
  if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.click()
}
