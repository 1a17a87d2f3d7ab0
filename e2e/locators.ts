import type { Locator, Page } from '@playwright/test'

export const headline = (page: Page): Locator => page.getByRole('heading', { level: 1 })

export const progress = (page: Page): Locator => page.getByRole('region', { name: 'Running changes' })

/** A link of the sidebar, or of a phone's bottom bar. */
export const inMainMenu = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'Main menu' }).getByRole('link', { name })

/** A guest's link in the list. The overview has links of the same name, which match until the list has loaded. */
export const inGuestList = (page: Page, name: string): Locator =>
  page.getByRole('table', { name: 'Guests' }).getByRole('link', { name, exact: true })

/** The command that a run waits for. Its plan, on the previous page, shows the same text. */
export const manualStep = (page: Page): Locator => page.getByRole('region', { name: 'Manual step' })

/** Enabled once the command of a manual step has been typed into the terminal. */
export const runCommand = (page: Page): Locator => page.getByRole('button', { name: 'Run command' })

export function pressCounter() {
  const presses = {
    count: 0,
    on: (target: Locator) => target.click({ timeout: 60_000 }).then(() => (presses.count += 1)),
  }
  return presses
}
