import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { reportPolicyViolations } from './page-errors.ts'

/** The options in which the tests that share a tab may differ. */
type Device = Required<Pick<BrowserContextOptions, 'viewport' | 'isMobile' | 'hasTouch' | 'timezoneId' | 'baseURL'>>

const tabs = new Map<string, Page>()

/**
 * Lends this worker's tab for a kind of device to one test. In a new tab, downloading and compiling the app takes as
 * long as a short journey. Playwright's `reuseContext` does not help, because it clears the cache.
 */
export async function withSharedTab(
  browser: Browser,
  { viewport, ...device }: Device,
  use: (page: Page) => Promise<void>,
): Promise<void> {
  const key = JSON.stringify(device)
  const page = tabs.get(key) ?? (await openTab(browser, device))
  // A tab is only used again after it has been reset.
  tabs.delete(key)
  if (viewport) await page.setViewportSize(viewport)
  const scripts = scopeInitScripts(page)
  await use(page)
  await scripts.disposeAsync()
  await reset(page)
  tabs.set(key, page)
}

async function openTab(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage(options)
  await reportPolicyViolations(page)
  page.routeWebSocket = () => {
    throw new Error('The route would stay in the shared tab. Add test.use({ withOwnContext: true }).')
  }
  return page
}

/** Removes the init scripts that are added to the page until the result is disposed. */
function scopeInitScripts(page: Page): AsyncDisposableStack {
  const scripts = new AsyncDisposableStack()
  const add = page.addInitScript.bind(page)
  page.addInitScript = async (...args) => scripts.use(await add(...args))
  scripts.defer(() => void (page.addInitScript = add))
  return scripts
}

async function reset(page: Page): Promise<void> {
  await page.removeAllListeners(undefined, { behavior: 'ignoreErrors' })
  await page.unrouteAll({ behavior: 'ignoreErrors' })
  // Stops the app. An empty page would also end the process, which holds the compiled code.
  await page.goto('/favicon.svg')
  await page.evaluate(() => sessionStorage.clear())
  await page.mouse.move(-1, -1)
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'all' })
  await devtools.send('Page.resetNavigationHistory')
  await devtools.detach()
}
