import { expect, type Page } from '@playwright/test'
import { trackPendingRequests } from './follow-requests.ts'
import { measuredTest as test } from './measured-test.ts'
import { navigate } from './navigate.ts'
import { fillRouteParams, type homeLabRouteParams } from './routes.ts'
import { collectPageErrors, reportPolicyViolations } from './page-errors.ts'
import { openServer, openSimulator, signInByApi } from './world.ts'

export type Visit = {
  page: Page
  path: string
  /** Waits until the page has loaded all its sections. */
  loaded: () => Promise<void>
  /** The API requests that have failed since the previous visit. */
  refused: string[]
}

type Crawl = { params: typeof homeLabRouteParams; routes: readonly string[]; check: (visit: Visit) => Promise<void> }

const routesPerTest = 10

/**
 * Declares tests that open each route and check it. They change nothing, so they share one world and one tab: starting
 * these costs as much as ten visits.
 */
export function crawl(title: string, { params, routes, check }: Crawl): void {
  test.describe(title, () => {
    // Keeps the tests in one worker, without skipping the rest after a failure.
    test.describe.configure({ mode: 'default' })
    const cleanups: (() => Promise<void>)[] = []
    let visit: (route: string) => Promise<void>

    test.beforeAll(async ({ browser }) => {
      const simulator = await openSimulator({ scenario: params.cluster })
      cleanups.unshift(() => simulator.stop())
      // Pages show running tasks differently, and a quiet world has none.
      await simulator.event('task-start', { node: params.node, taskType: 'download' })
      const server = await openServer(simulator)
      cleanups.unshift(() => server.stop())
      const page = await browser.newPage({ baseURL: server.url })
      cleanups.unshift(() => page.close())
      await reportPolicyViolations(page)
      const errors = collectPageErrors(page)
      const refused = collectRefusedRequests(page)
      const loaded = trackPendingRequests(page)
      await signInByApi(page, simulator)
      await page.goto(`/c/${params.cluster}`)
      const task = await latestTask(page, params.cluster)
      visit = async (route) => {
        const path = fillRouteParams(route, { ...params, task })
        await navigate(page, path)
        await expect(page.locator('h1'), path).toBeVisible()
        await loaded()
        await check({ page, path, loaded, refused: refused.splice(0) })
        expect(errors, path).toEqual([])
      }
    })

    test.afterAll(async () => {
      for (const cleanup of cleanups.splice(0)) await cleanup()
    })

    for (let start = 0; start < routes.length; start += routesPerTest)
      test(`routes from ${routes[start]}`, async () => {
        for (const route of routes.slice(start, start + routesPerTest)) await visit(route)
      })
  })
}

function collectRefusedRequests(page: Page): string[] {
  const refused: string[] = []
  page.on('response', (response) => {
    if (response.url().includes('/api/') && response.status() >= 400)
      refused.push(`${response.status()} ${response.url()}`)
  })
  return refused
}

async function latestTask(page: Page, cluster: string): Promise<string> {
  const read = async () => {
    const answer = await page.request.get(`/api/clusters/${cluster}/tasks`)
    const { rows }: { rows: { id: string }[] } = await answer.json()
    return rows[0]?.id ?? ''
  }
  await expect.poll(read).not.toBe('')
  return encodeURIComponent(await read())
}
