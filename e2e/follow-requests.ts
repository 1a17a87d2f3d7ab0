import { expect, type Page, type Request } from '@playwright/test'

/**
 * This is a string, because the benchmarks that import this file are type-checked without the DOM types. The component
 * gallery shows the loading state permanently. A background task runs after React's pending renders, whereas Chromium
 * may postpone an idle callback indefinitely.
 */
const isLoadingAfterRender = `scheduler.postTask(() => new Promise(requestAnimationFrame), { priority: 'background' })
  .then(() => location.pathname !== '/kit' && document.querySelector('[aria-busy=true]') !== null)`

/**
 * Returns a function that waits until the page's requests have finished and their responses have triggered no new ones.
 */
export function trackPendingRequests(page: Page): () => Promise<void> {
  const pending = new Set<Request>()
  let started = 0
  let isReplacing = false
  // Requests from the previous document are never reported as finished.
  page.on('framenavigated', () => {
    if (isReplacing) pending.clear()
    isReplacing = false
  })
  page.on('request', (request) => {
    if (request.resourceType() === 'eventsource') return
    if (request.isNavigationRequest()) isReplacing = true
    started += 1
    pending.add(request)
  })
  page.on('requestfinished', (request) => pending.delete(request))
  page.on('requestfailed', (request) => pending.delete(request))
  return () =>
    expect
      .poll(
        async () => {
          if (pending.size > 0) return [...pending].map((request) => request.url())
          const before = started
          const isBusy = await page.evaluate<boolean>(isLoadingAfterRender)
          return isBusy || started > before ? ['a section that is loading'] : []
        },
        { intervals: [30], message: `${page.url()} to load` },
      )
      .toEqual([])
}
