import type { Page } from '@playwright/test'
import axe, { type RunOptions } from 'axe-core'
import { trackPendingRequests } from './follow-requests.ts'
import { fillRouteParams, homeLabRouteParams, routes } from './routes.ts'
import { expect } from './world.ts'

/** Opens each route, waits for its heading, and passes the page to the check. */
export async function onEveryRoute(
  page: Page,
  check: (route: string) => Promise<void>,
  { place = homeLabRouteParams, only = routes }: { place?: typeof homeLabRouteParams; only?: readonly string[] } = {},
) {
  const values = { ...place, task: await latestTask(page, place.cluster) }
  const loaded = trackPendingRequests(page)
  let before = ''
  for (const route of only) {
    const path = fillRouteParams(route, values)
    // Navigates within the app where possible, because reloading it for each page would take longer than all checks
    // together.
    const isNear = before !== '' && kindOf(route) !== kindOf(before) && ![route, before].includes('/board')
    before = route
    if (isNear) await page.evaluate(leaveFor, path)
    else await page.goto(path)
    await expect(page.locator('h1:not([data-left])'), path).toBeVisible()
    await loaded()
    await check(path)
  }
}

async function latestTask(page: Page, cluster: string): Promise<string> {
  const answer = await page.request.get(`/api/clusters/${cluster}/tasks`)
  const { rows }: { rows: { id: string }[] } = await answer.json()
  return encodeURIComponent(rows[0]?.id ?? '')
}

/**
 * Groups routes that keep the same heading element when one replaces another: pages of one kind, and the tabs of one
 * page.
 */
const kindOf = (route: string) =>
  route
    .replace(/\?.*/, '')
    .replace(/(\/(guests|nodes|storage)\/)\{.*|(\/(cluster|backups|updates))\/.*/, '$1$3')
    .replace(/\/quorum$/, '/cluster')

/** Navigates after marking the current heading, so that the next page's heading can be told apart. */
function leaveFor(path: string) {
  for (const heading of document.querySelectorAll('h1')) heading.dataset['left'] = 'yes'
  history.pushState(null, '', path)
}

const contrast = 'color-contrast'

/**
 * Returns the serious accessibility violations on a page. `about` limits the checks, because a theme only changes
 * colors, and a language everything else.
 */
export async function accessibilityViolations(
  page: Page,
  about: 'all' | 'colours' | 'words' = 'all',
): Promise<string[]> {
  // Loading axe takes longer than most of its checks, so it is injected once per document.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  const options: RunOptions = {
    resultTypes: ['violations'],
    ...(about === 'colours' && { runOnly: [contrast] }),
    ...(about === 'words' && { rules: { [contrast]: { enabled: false } } }),
  }
  const violations = await page.evaluate(async (given) => (await axe.run(given)).violations, options)
  return violations
    .filter((item) => item.impact === 'serious' || item.impact === 'critical')
    .flatMap((item) =>
      item.nodes.map((node) => `${item.id}: ${node.html.slice(0, 160)} ${node.failureSummary?.split('\n')[1] ?? ''}`),
    )
}

/** Whether the page fits the window without horizontal scrolling. */
export const fitsViewportWidth = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth + 1)

/**
 * Finds controls that are too small to tap: 19 px from their center, something else is hit. Links inside text are
 * exempt.
 */
export const smallTouchTargets = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const reach = 19
    const isHit = (element: Element, x: number, y: number) => {
      const hit = document.elementFromPoint(Math.min(Math.max(x, 1), innerWidth - 1), y)
      return hit !== null && (element.contains(hit) || (hit.contains(element) && hit.matches('label, summary')))
    }
    const controls = [...document.querySelectorAll('main button, main summary, main select, header a, header button')]
    return controls.flatMap((element) => {
      element.scrollIntoView({ block: 'center', behavior: 'instant' })
      const { left, top, width, height } = element.getBoundingClientRect()
      const [x, y] = [left + width / 2, top + height / 2]
      // Skips elements that are not rendered, or are covered by an open overlay.
      if (width === 0 || !isHit(element, x, y)) return []
      const isLarge = [-reach, reach].every((by) => isHit(element, x + by, y) && isHit(element, x, y + by))
      const name = element.getAttribute('aria-label') ?? element.textContent
      return isLarge
        ? []
        : [`${element.tagName} ${Math.round(width)}×${Math.round(height)} ${name.trim().slice(0, 40)}`]
    })
  })
