import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { reportPolicyViolations } from './page-errors.ts'

/** The options in which the tests that share a tab may differ. */
type Device = Required<Pick<BrowserContextOptions, 'isMobile' | 'hasTouch' | 'timezoneId' | 'baseURL'>>

const tabs = new Map<string, Page>()

/**
 * Lends this worker's tab for a kind of device until `cleanups` is disposed. In a new tab, downloading and compiling the
 * app takes as long as a short journey. Playwright's `reuseContext` does not help, because it clears the cache.
 */
export async function borrowTab(browser: Browser, device: Device, cleanups: AsyncDisposableStack): Promise<Page> {
  const key = JSON.stringify(device, Object.keys(device).toSorted())
  const page = tabs.get(key) ?? (await openTab(browser, device))
  // A tab is only used again after it has been reset.
  tabs.delete(key)
  cleanups.defer(async () => {
    await reset(page)
    tabs.set(key, page)
  })
  return page
}

async function openTab(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage(options)
  await reportPolicyViolations(page)
  page.routeWebSocket = () => {
    throw new Error('The route would stay in the shared tab. Add test.use({ withOwnContext: true }).')
  }
  return page
}

/** Removes the init scripts, listeners and routes that are added to the page until the result is disposed. */
export function scopeAdditions(page: Page): AsyncDisposableStack {
  const additions = new AsyncDisposableStack()
  const add = page.addInitScript.bind(page)
  page.addInitScript = async (...args) => additions.use(await add(...args))
  additions.defer(async () => {
    page.addInitScript = add
    await page.removeAllListeners(undefined, { behavior: 'ignoreErrors' })
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  })
  return additions
}

/** An empty page would also end the process, which holds the compiled code. */
export async function stopApp(page: Page): Promise<void> {
  await page.goto('/healthz')
}

async function reset(page: Page): Promise<void> {
  await stopApp(page)
  await page.evaluate(() => sessionStorage.clear())
  await page.mouse.move(-1, -1)
  await page.emulateMedia({ colorScheme: 'light' })
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'all' })
  await devtools.send('Page.resetNavigationHistory')
  await devtools.detach()
}
