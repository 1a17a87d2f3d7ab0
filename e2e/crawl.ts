import type { Page } from '@playwright/test'
import { trackPendingRequests } from './follow-requests.ts'
import { navigate } from './navigate.ts'
import { fillRouteParams, type homeLabRouteParams } from './routes.ts'
import { collectPageErrors } from './page-errors.ts'
import { expect, test } from './world.ts'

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
 * Declares tests that open each route and check it. Call it in `inOneWorld`: they change nothing, and a world with a
 * load of the app costs as much as ten visits.
 */
export function crawl(title: string, { params, routes, check }: Crawl): void {
  let hasStartedTask = false
  for (let start = 0; start < routes.length; start += routesPerTest)
    test(`${title}, from ${routes[start]}`, async ({ page, simulator, openSignedIn }) => {
      const errors = collectPageErrors(page)
      const refused = collectRefusedRequests(page)
      const loaded = trackPendingRequests(page)
      if (!hasStartedTask) {
        // Pages show running tasks differently, and a quiet world has none.
        await simulator.event('task-start', { node: params.node, taskType: 'download' })
        await openSignedIn(page, `/c/${params.cluster}`)
        hasStartedTask = true
      }
      const task = await latestTask(page, params.cluster)
      for (const route of routes.slice(start, start + routesPerTest)) {
        const path = fillRouteParams(route, { ...params, task })
        await navigate(page, path)
        await expect(page.locator('h1'), path).toBeVisible()
        await loaded()
        await check({ page, path, loaded, refused: refused.splice(0) })
        expect(errors, path).toEqual([])
      }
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
