import { accessibilityViolations } from '../page-checks.ts'
import { navigate } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
  test('the list finds a guest by its address, leaves out templates, remembers its columns and selects a range', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests')
    const rowOf = (name: string) => page.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) })
    await expect(rowOf('jellyfin')).toContainText('192.168.1.123')
    await expect(rowOf('debian-13-template')).toHaveCount(0)
    await page.getByRole('searchbox').fill('1.122')
    await expect(page.getByRole('button', { name: 'All 1', exact: true })).toBeVisible()
    await expect(rowOf('pihole')).toBeVisible()

    await page.getByRole('button', { name: 'Columns' }).click()
    await page.getByRole('checkbox', { name: 'Tags' }).check()
    await page.goto('/c/home-lab/guests')
    await page.getByRole('button', { name: 'Stopped 1' }).click()
    await expect(rowOf('jellyfin')).toHaveCount(0)
    await expect(rowOf('windows-taxes')).toContainText('office')

    await navigate(page, '/c/home-lab/guests?state=templates')
    await expect(rowOf('debian-13-template')).toBeVisible()

    await navigate(page, '/c/home-lab/guests')
    const ticks = page.getByRole('checkbox', { name: /^Select (?!all)/ })
    await ticks.nth(0).focus()
    await page.keyboard.press('Space')
    await page.keyboard.press('Shift+ArrowDown')
    await page.keyboard.press('Shift+ArrowDown')
    await expect(page.getByText('3 selected')).toBeVisible()
    await page.getByRole('button', { name: 'Clear selection' }).click()
    await ticks.nth(0).click()
    await ticks.nth(3).click({ modifiers: ['Shift'] })
    await expect(page.getByText('4 selected')).toBeVisible()
  })

  test('a proposed web page becomes a link when it is confirmed', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests?q=unifi')
    const link = page.getByRole('link', { name: 'Open unifi.home.arpa:8443' })
    await page.getByRole('button', { name: 'Confirm' }).click()
    await expect(link).toHaveCount(0)
    const dialog = page.getByRole('dialog', { name: 'Web page of unifi' })
    await expect(dialog.getByLabel('Address')).toHaveValue('https://unifi.home.arpa:8443/')
    await dialog.getByLabel('Address').fill('ftp://unifi.home.arpa')
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('alert')).toContainText('http or https')
    expect(await accessibilityViolations(page)).toEqual([])
    await dialog.getByLabel('Address').fill('https://unifi.home.arpa:8443/')
    await dialog.getByRole('button', { name: 'Confirm' }).click()
    await expect(link).toHaveAttribute('href', 'https://unifi.home.arpa:8443/')
    expect(await accessibilityViolations(page)).toEqual([])
  })
})
