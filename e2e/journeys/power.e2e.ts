import { pressCounter } from '../locators.ts'
import { expect, inOneWorld, test } from '../world.ts'

const soon = { timeout: 120_000 }

inOneWorld(() => {
  test('everything is shut down and started again within seven presses', async ({ page, signIn }) => {
    const presses = pressCounter()
    const headline = page.getByRole('heading', { level: 1 })
    await signIn(page)
    const post = async (path: string, data: object) =>
      (await page.request.post(`/api/clusters/home-lab${path}`, { headers: { 'x-steward': '1' }, data })).json()
    const link = { runbook: 'guest-web-page', input: { vmid: 108, url: 'http://photos.home.arpa/' } }
    await post('/runs', { ...link, hash: (await post('/runs/plan', link)).hash, key: 'confirm-page' })
    // Only a page that has answered before is waited for.
    const guests = async () => (await page.request.get('/api/clusters/home-lab/guests')).text()
    await expect.poll(guests, soon).toContain('"pageCheck":{"state":"up"')
    await presses.on(page.getByRole('link', { name: 'Cluster', exact: true }))
    await presses.on(page.getByRole('link', { name: 'Power', exact: true }))
    await presses.on(page.getByRole('link', { name: 'Shut down everything' }))
    await page.getByLabel('Type homelab to confirm').fill('homelab')
    await presses.on(page.getByRole('button', { name: 'Shut down everything' }))
    await expect(headline).toHaveText('homelab is shut down', soon)
    await presses.on(page.getByRole('button', { name: 'Start everything' }))
    await expect(headline).toHaveText(/^Everything is back: 3 nodes and \d+ guests$/, soon)
    await expect(page.getByRole('listitem').filter({ hasText: 'Web pages' })).toContainText('all answer')
    // The field for the cluster's name is a press too.
    expect(presses.count + 1).toBeLessThanOrEqual(7)
  })

  test('a UPS is set up and rehearsed, and a power cut then leads the overview', async ({
    page,
    openSignedIn,
    simulator,
  }) => {
    const headline = page.getByRole('heading', { level: 1 })
    const { port } = await simulator.ask<{ port: number }>('/ups')
    await openSignedIn(page, '/c/home-lab/cluster/power')
    await page.getByLabel('NUT server').fill(`127.0.0.1:${port}`)
    await page.getByRole('button', { name: 'Use this UPS' }).click()
    await expect(page.getByRole('dialog')).toContainText('Covers the guests and nodes that run at that moment')
    await page.getByRole('button', { name: 'Turn on automatic shutdown' }).click()
    await page.getByRole('button', { name: 'Rehearse', exact: true }).click()
    await page.getByRole('button', { name: 'Start rehearsal' }).click()
    await expect(headline).toHaveText('Unplug the UPS')
    await simulator.event('mains-off')
    await expect(headline).toHaveText('The UPS is on battery: plug it back in', soon)
    await simulator.event('mains-on')
    await expect(page.getByText(/^Rehearsal passed/)).toBeVisible(soon)

    await page.getByRole('link', { name: 'Overview', exact: true }).click()
    await simulator.event('mains-off')
    await expect(headline).toContainText(/battery/i, soon)
    await expect(page.getByRole('button', { name: 'Shut down now' })).toBeVisible()
  })
})
