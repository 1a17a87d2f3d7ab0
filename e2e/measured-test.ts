import { test } from '@playwright/test'
import { recordCost } from '@steward/testing/cpu-time'

/** The base of all browser tests. It charges each test's CPU time to its file. */
export const measuredTest = test.extend<{ cost: void }>({
  // An automatic fixture is set up first, so it ends after the page has closed.
  cost: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern
    async ({}, use, { file }) => {
      await use()
      recordCost(file)
    },
    { auto: true },
  ],
})
