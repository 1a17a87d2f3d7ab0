import type { Page } from '@playwright/test'
import axe from 'axe-core'

/** Returns the serious accessibility violations on a page. */
export async function accessibilityViolations(page: Page): Promise<string[]> {
  // Loading axe takes longer than most of its checks, so it is injected once per document.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  const violations = await page.evaluate(async () => {
    // This rule is slow, and what it finds is never serious.
    const rules = { region: { enabled: false } }
    return (await axe.run({ resultTypes: ['violations'], selectors: false, rules })).violations
  })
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
