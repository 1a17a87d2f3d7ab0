import { followRequests } from '../follow-requests.ts'
import { entryKib, pageKib, sizeBounds } from '../page-sizes.ts'
import { calm, expect, test } from '../world.ts'

test('the first files, the overview and the board stay within their size bounds', async ({ page, server, signIn }) => {
  const entry = await entryKib(server.url)
  expect(entry).toBeGreaterThan(50)
  expect(entry).toBeLessThanOrEqual(sizeBounds.entry)

  const loaded = followRequests(page)
  const overview = await pageKib(page, '/index.html', async () => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(calm)
    // The strings of notices are the last to load.
    await expect(
      page.getByRole('region', { name: 'Notices' }).getByRole('link', { name: 'Create backup job' }),
    ).toBeVisible()
    await loaded()
  })
  expect(overview).toBeGreaterThan(entry)
  expect(overview).toBeLessThanOrEqual(sizeBounds.overview)

  const board = await pageKib(page, '/board.html', async () => {
    await page.goto('/board')
    await expect(page.getByRole('heading')).toBeVisible()
  })
  expect(board).toBeLessThanOrEqual(sizeBounds.board)
})
