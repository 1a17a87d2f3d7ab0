import type { Page } from '@playwright/test'
import { navigate, tryFailure } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

test.use({ withPast: true })

const soon = { timeout: 90_000 }
const headline = (page: Page) => page.getByRole('heading', { level: 1 })
const diagnose = (page: Page) => page.getByRole('link', { name: 'Diagnose', exact: true }).first().click()

async function repair(page: Page, name: string) {
  await page.getByRole('button', { name }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /vaultwarden|haos-test/ })
    .click()
}

test('guests that run but do not work are diagnosed and repaired', async ({ page, signIn }) => {
  // Three journeys share one lab, because its past takes longer to set up than any of them.
  test.slow()
  await signIn(page)

  await test.step('a wrong VLAN', async () => {
    await tryFailure(page, 'Set a wrong VLAN')
    await page.getByRole('button', { name: /^Confirm/ }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^(Confirm|Save)/ })
      .click()
    await expect(page.getByRole('link', { name: 'Open vault.home.arpa' })).toBeVisible()
    await diagnose(page)
    await expect(headline(page)).toContainText('VLAN 30')
    const failed = page.getByRole('listitem').filter({ has: page.getByRole('img', { name: 'failed' }) })
    await expect(failed).toContainText('VLAN')
    await expect(page.getByRole('button', { name: 'Page does not open same cause' })).toBeVisible()
    await repair(page, 'Remove VLAN tag')
    await expect(headline(page)).toHaveText('The network fault of vaultwarden is fixed', soon)
    await expect(failed).toHaveCount(0)
    await expect(page.getByRole('button', { name: 'Page does not open fixed' })).toBeVisible(soon)
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect(headline(page)).toContainText('VLAN 30', soon)
    await expect(page.getByText('Changed recently')).toBeVisible()
  })

  await test.step('Secure Boot refuses an imported VM', async () => {
    await tryFailure(page, 'Import a VM that does not boot')
    await expect(headline(page)).toHaveText('haos-test')
    await diagnose(page)
    await expect(page.getByRole('region', { name: 'Screen of haos-test' }).locator('canvas')).toBeVisible()
    await page.getByRole('button', { name: 'Access Denied' }).click()
    await expect(page.getByRole('button', { name: 'Does not boot cause found' })).toBeVisible()
    await repair(page, 'Turn off Secure Boot')
    await expect(headline(page)).toHaveText('The boot fault of haos-test is fixed', soon)
    await page.getByRole('button', { name: /^No network/ }).click()
    await page.getByRole('button', { name: 'Test', exact: true }).click()
    const internet = page.getByRole('list', { name: 'Checks' }).getByRole('listitem').filter({ hasText: 'Internet' })
    await expect(internet.getByRole('img', { name: 'passed' })).toBeVisible(soon)
  })

  await test.step('a container was slow last night', async () => {
    await navigate(page, '/c/home-lab/guests/104/diagnose')
    await page.getByRole('button', { name: /^Slow/ }).click()
    const reply = page.waitForResponse(/diagnosis\?.*timeframe=day/)
    await page.getByRole('radio', { name: 'Day' }).click()
    // Where last night is on the chart depends on the time of day.
    const waiting: (number | null)[] = (await (await reply).json()).chart.series[0].values
    const slowRows = waiting.flatMap((value, row) => ((value ?? 0) > 20 ? row : []))
    const share = (slowRows[slowRows.length >> 1] ?? 0) / waiting.length
    await expect(page.getByRole('status').filter({ hasText: /^checked/ })).toBeVisible()
    const chart = page.getByRole('application')
    await chart.click({ position: { x: share * ((await chart.boundingBox())?.width ?? 0), y: 20 } })
    await expect(headline(page)).toContainText('memory')
    await expect(page.getByRole('figure', { name: /^Slow from .*\d:\d\d to .*\d:\d\d/ })).toBeVisible()
    await expect(page).toHaveURL(/at=\d+/)
    expect(await accessibilityViolations(page)).toEqual([])
  })
})
