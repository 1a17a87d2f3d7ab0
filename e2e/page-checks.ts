import type { Page } from '@playwright/test'
import axe from 'axe-core'

declare module 'axe-core' {
  interface Utils {
    getRule(id: string): Rule
  }
}

export const desktop = { width: 1440, height: 900 }

/** Turns off the rules whose violations are neither serious nor critical. */
const minorRules = Object.fromEntries(
  axe
    .getRules()
    .filter(({ ruleId }) => /^(minor|moderate)$/.test(axe.utils.getRule(ruleId).impact ?? ''))
    .map(({ ruleId }) => [ruleId, { enabled: false }]),
)

/** Returns the serious accessibility violations on a page. */
export async function accessibilityViolations(page: Page): Promise<string[]> {
  // Loading axe takes longer than most of its checks, so it is injected once per document.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  const violations = await page.evaluate(
    async (rules) => (await axe.run({ resultTypes: ['violations'], selectors: false, rules })).violations,
    minorRules,
  )
  return violations.flatMap((item) =>
    item.nodes.map((node) => `${item.id}: ${node.html.slice(0, 160)} ${node.failureSummary?.split('\n')[1] ?? ''}`),
  )
}

/** For a journey on a phone: the violations there, and those of the same state in a desktop's window. */
export async function violationsAtBothWidths(page: Page): Promise<string[]> {
  const viewport = page.viewportSize() ?? desktop
  const onPhone = await accessibilityViolations(page)
  await page.setViewportSize(desktop)
  // Components learn of the new width in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame))
  const onDesktop = await accessibilityViolations(page)
  await page.setViewportSize(viewport)
  return [...onPhone, ...onDesktop.map((violation) => `on a desktop: ${violation}`)]
}

/** Whether the page fits the window. On a phone, `innerWidth` would grow with a page that is too wide. */
export const fitsViewportWidth = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth + 1)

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
