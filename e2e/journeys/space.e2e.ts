import { headline, pressCounter } from '../locators.ts'
import { desktop, fitsViewportWidth, violationsAtBothWidths } from '../page-checks.ts'
import { expect, inOneWorld, phone, test } from '../world.ts'

const soon = { timeout: 60_000 }
type State = { storages: { id: string; volumes: { name: string }[] }[]; guests: { vmid: number; state: string }[] }

test.describe('on a phone', () => {
  test.use(phone)

  inOneWorld(() => {
    test('a full share has room within six presses, and its paused VM runs', async ({ page, signIn, simulator }) => {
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

    test('a new disk holds a guest’s disk within eight presses, and says what it would lose', async ({
      page,
      signIn,
      simulator,
    }) => {
      const presses = pressCounter()
      const row = page.getByRole('listitem', { name: 'sdc', exact: true })
      await signIn(page)
      await presses.on(
        page
          .getByRole('main')
          .getByRole('link', { name: /^cedar/ })
          .first(),
      )
      await presses.on(page.getByRole('main').getByRole('link', { name: /^Disks/ }))
      await presses.on(row.getByRole('button', { name: /^Use as storage/ }))
      await expect(row).toContainText('sdc is empty, and no guest uses it', soon)
      expect(await violationsAtBothWidths(page)).toEqual([])
      expect(await fitsViewportWidth(page)).toBe(true)
      await presses.on(row.getByRole('button', { name: 'Use as storage', exact: true }))
      await presses.on(row.getByRole('button', { name: /^Move a disk here/ }))
      await row.getByLabel('Guest disk').selectOption('105 scsi0')
      presses.count += 1
      await presses.on(row.getByRole('button', { name: 'Move disk', exact: true }))

      await expect(row).toContainText(/The last \d+\sh of data in nextcloud/, soon)
      expect(presses.count).toBeLessThanOrEqual(8)
      const { guests } = await simulator.ask<{ guests: { vmid: number; disks: string[] }[] }>('/world')
      expect(guests.find(({ vmid }) => vmid === 105)?.disks).toContainEqual(expect.stringMatching(/^ssd:/))
    })
  })
})
