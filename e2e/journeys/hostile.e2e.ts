import { trackPendingRequests } from '../follow-requests.ts'
import { navigate } from '../navigate.ts'
import { fitsViewportWidth } from '../page-checks.ts'
import { expect, test } from '../world.ts'

test.use({ scenario: 'broken-everything' })

/** Guests with markup, control characters and right-to-left marks in their names and notes do no harm anywhere. */
test('hostile names and notes stay text', async ({ page, signIn, simulator }) => {
  const alerts: string[] = []
  page.on('dialog', (dialog) => {
    alerts.push(dialog.message())
    return dialog.dismiss()
  })
  const loaded = trackPendingRequests(page)
  await signIn(page)
  const main = page.getByRole('main')
  const visit = async (path: string) => {
    await navigate(page, `/c/broken-everything/${path}`)
    await loaded()
    // The content security policy would keep such elements from running, so their absence is checked too.
    await expect(main.locator('script, img, [href^="javascript:"], b:text-is("tag")'), path).toHaveCount(0)
  }
  for (const path of ['nodes', 'storage', 'cluster', 'activity', 'guests']) await visit(path)
  await expect(main).toContainText('<img-src=x-onerror=alert(1)>')
  await visit('guests/109')
  await expect(main).toContainText('<b>tag</b>')
  await visit('guests/101')
  await expect(main).toContainText('Lorem ipsum')

  const { guests } = await simulator.ask<{ guests: { vmid: number }[] }>('/world')
  for (const { vmid } of guests.slice(0, 40)) {
    await visit(`guests/${vmid}`)
    await expect(main).toContainText(String(vmid))
    expect(await fitsViewportWidth(page), String(vmid)).toBe(true)
  }
  expect(alerts).toEqual([])
})
