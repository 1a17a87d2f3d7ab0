import type { Page } from '@playwright/test'
import { tryFailure } from '../navigate.ts'
import { headline, pressCounter, runCommand } from '../locators.ts'
import { violationsAtBothWidths, fitsViewportWidth } from '../page-checks.ts'
import { expect, phone, test } from '../world.ts'

const soon = { timeout: 60_000 }
const diskRow = (page: Page, name: string) => page.getByRole('listitem', { name, exact: true })

test.describe('a new disk, on a phone', () => {
  test.use(phone)

  test('holds a guest’s disk within eight presses, and says what it would lose', async ({
    page,
    signIn,
    simulator,
  }) => {
    const presses = pressCounter()
    const row = diskRow(page, 'sdc')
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

test.describe('the demo', () => {
  test.use({ withPast: true })

  test('leads from a failed disk to a whole mirror', async ({ page, signIn }) => {
    await signIn(page)
    await tryFailure(page, 'Fail a disk')
    await expect(headline(page)).toHaveText('ZFS pool media on cedar is DEGRADED', soon)
    await page.getByRole('link', { name: 'Replace disk' }).first().click()
    await expect(diskRow(page, 'sda')).toContainText('Files in /media', soon)
    await diskRow(page, 'Missing disk').getByRole('button', { name: 'Replace disk', exact: true }).click(soon)
    await runCommand(page).click(soon)
    await expect(headline(page)).toHaveText(/in media is replaced/, soon)
    await page.getByRole('link', { name: 'Overview', exact: true }).click()
    await expect(headline(page)).toHaveText('No problems', soon)
  })
})
