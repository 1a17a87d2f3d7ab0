import { headline, pressCounter, runCommand } from '../locators.ts'
import { desktop, fitsViewportWidth, violationsAtBothWidths } from '../page-checks.ts'
import { expect, phone, test } from '../world.ts'

const soon = { timeout: 60_000 }
type State = { storages: { id: string; volumes: { name: string }[] }[]; guests: { vmid: number; state: string }[] }

test.describe('a full share, on a phone', () => {
  test.use(phone)

  test('has room within six presses, and its paused VM runs', async ({ page, signIn, simulator }) => {
    const presses = pressCounter()
    const state = () => simulator.ask<State>('/world')
    const files = async () =>
      (await state()).storages.flatMap(({ id, volumes }) => volumes.map(({ name }) => `${id}:${name}`))
    await signIn(page)
    await simulator.event('storage-fill-with-file', { storage: 'nas', file: 'keep-me.raw', percent: 50 })
    const kept = await files()
    await simulator.event('storage-fill-with-file', { storage: 'nas', file: 'old-desktop.raw', percent: 70 })
    await simulator.event('storage-fill-with-file', { storage: 'nas', file: 'old-laptop.raw', percent: 100 })
    await simulator.event('guest-set', { vmid: 105, state: 'io-error' })
    await simulator.event('status-refresh', {})
    await expect(headline(page)).toHaveText(/^Storage nas is 100\s% full$/, soon)
    await expect(page.getByRole('list', { name: 'At a glance' })).toContainText(/nas is (nearly )?full/)
    // A phone has no room for the chart.
    await page.setViewportSize(desktop)
    await expect(page.getByRole('application', { name: /^Usage of nas/ })).toBeVisible()
    await page.setViewportSize(phone.viewport)
    await expect(page.getByRole('main')).toContainText('Largest addition: old-laptop.raw')

    await presses.on(page.getByRole('link', { name: 'Free up space' }).first())
    await expect(page).toHaveURL(/storage\/\w+\/nas$/)
    const laptop = page.getByRole('checkbox', { name: /^Delete old-laptop.raw/ })
    await expect(laptop).toHaveAccessibleDescription(/perhaps the only copy/)
    await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0)
    await expect(page.getByRole('region', { name: 'Grown since yesterday' })).toContainText('old-laptop.raw')
    await presses.on(laptop)
    await presses.on(page.getByRole('checkbox', { name: /^Delete old-desktop.raw/ }))
    await expect(page.getByRole('region', { name: 'Free up space' })).toContainText(/100\s?% → (49|50)\s?%/)
    expect(await violationsAtBothWidths(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)
    await presses.on(page.getByRole('link', { name: 'Show plan' }))
    await page.getByLabel('Type nas to confirm').fill('nas')
    await presses.on(page.getByRole('button', { name: 'Delete the selected data from nas' }))

    await expect(headline(page)).toHaveText(/^nas is below 80\s% again$/, soon)
    expect(presses.count).toBeLessThanOrEqual(6)
    expect(await files()).toEqual(kept)
    expect((await state()).guests.find(({ vmid }) => vmid === 105)?.state).toBe('running')
    await page.getByRole('link', { name: 'Overview', exact: true }).click()
    await expect(headline(page)).toHaveText(/^No problems/)
  })
})

test('a full root disk is freed from the node’s page, in its terminal', async ({ page, signIn, simulator }) => {
  await signIn(page)
  await simulator.event('mount-point-fill', { node: 'alder', storage: 'nas', bytes: 70 * 1024 ** 3 })
  await simulator.event('status-refresh', {})
  await page.getByRole('link', { name: 'Free up space' }).first().click(soon)
  await page.getByRole('checkbox', { name: /hidden under \/mnt\/pve\/nas/ }).check()
  await page.getByRole('link', { name: 'Show plan' }).click()
  await page.getByLabel('Type alder to confirm').fill('alder')
  await page.getByRole('button', { name: /^Free up space on the root disk/ }).click()
  await runCommand(page).click(soon)
  await expect(headline(page)).toHaveText('The root disk of alder is cleaned up', soon)
  await page.getByRole('link', { name: 'Overview', exact: true }).click()
  await expect(headline(page)).toHaveText(/^No problems/)
})
