import { trackPendingRequests } from '../follow-requests.ts'
import { expect, test } from '../world.ts'

test.use({ scenario: 'broken-everything' })
// This test visits forty-five pages in sequence.
test.setTimeout(300_000)

/** Guests with markup, control characters and right-to-left marks in their names and notes do no harm anywhere. */
test('hostile names and notes stay text', async ({ page, signIn, simulator }) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  const world = await simulator.ask<{ guests: { vmid: number; name?: string }[] }>('/world')
  const loaded = trackPendingRequests(page)
  // All pages share one document, so that a script injected into any of them is still detected at the end.
  const visit = async (path: string) => {
    await page.evaluate((url) => history.pushState(null, '', url), `/c/broken-everything/${path}`)
    await loaded()
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  }
  for (const path of ['guests', 'nodes', 'storage', 'cluster', 'activity']) await visit(path)
  for (const { vmid } of world.guests.slice(0, 40)) {
    await visit(`guests/${vmid}`)
    await expect(page.getByRole('main')).toContainText(String(vmid))
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth + 1)).toBe(true)
  }
  expect(await page.evaluate(() => 'hacked' in window)).toBe(false)
})
