import { join } from 'node:path'
import { test } from '@playwright/test'
import { recordCost } from '@steward/testing/cpu-time'

/** The base of all browser tests. It charges each test's CPU time to its file. */
export const measuredTest = test.extend<{ cost: void }>({
  // An automatic fixture is set up first, so it ends after the page has closed.
  cost: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern
    async ({}, use, { project, titlePath: [file = ''] }) => {
      await use()
      // A crawl's tests are declared in a helper, but their title begins with the journey's file.
      recordCost(join(project.testDir, file))
    },
    { auto: true },
  ],
})
