import type { Page } from '@playwright/test'

/** Makes the page log each violation of the content security policy as an error, also one that it has caught. */
export async function reportPolicyViolations(page: Page): Promise<void> {
  await page.addInitScript(() =>
    document.addEventListener('securitypolicyviolation', (event) =>
      console.error(`CSP: ${event.violatedDirective} ${event.blockedURI}`),
    ),
  )
}

/** Returns a list that grows with each logged error. */
export function collectPageErrors(page: Page): string[] {
  const errors: string[] = []
  page.on('console', (message) => {
    // The browser itself logs failed requests. Tests that provoke one check the page instead.
    if (message.type() === 'error' && !/Failed to load resource/.test(message.text())) errors.push(message.text())
  })
  page.on('pageerror', (error) => errors.push(error.message))
  return errors
}
