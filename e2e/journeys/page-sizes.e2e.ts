import { trackPendingRequests } from '../follow-requests.ts'
import { entryKib, pageKib, pageSizeLimitsKib } from '../page-sizes.ts'
import { noProblemsHeadline, expect, test } from '../world.ts'

// A tab that has cached a file might not report it.
test.use({ withOwnContext: true })

test('the first files, the overview and the board stay within their size bounds', async ({ page, server, signIn }) => {
  const entry = await entryKib(server.url)
  expect(entry).toBeGreaterThan(50)
  expect(entry).toBeLessThanOrEqual(pageSizeLimitsKib.entry)

  const loaded = trackPendingRequests(page)
  const overview = await pageKib(page, '/index.html', async () => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    // The strings of notices are the last to load.
    await expect(
      page.getByRole('region', { name: 'Notices' }).getByRole('link', { name: 'Create backup job' }),
    ).toBeVisible()
    await loaded()
  })
  expect(overview).toBeGreaterThan(entry)
  expect(overview).toBeLessThanOrEqual(pageSizeLimitsKib.overview)

  const board = await pageKib(page, '/board.html', async () => {
    await page.goto('/board')
    await expect(page.getByRole('heading')).toBeVisible()
  })
  expect(board).toBeLessThanOrEqual(pageSizeLimitsKib.board)
})
