import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { navigate } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

test.use({ speed: 1 })

inOneWorld(() => {
  test('the screen of a guest is shown, and what is typed arrives there', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests/105')
    await page.getByRole('link', { name: 'Console' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'connected' })).toBeVisible()
    const screen = page.locator('canvas').first()
    const before = await screen.screenshot()
    await page.keyboard.type('lena')
    await expect.poll(async () => (await screen.screenshot()).equals(before)).toBe(false)
    expect(await accessibilityViolations(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)

    await navigate(page, '/c/home-lab/nodes/alder')
    await page.getByRole('link', { name: 'Shell' }).click()
    await expect(page.getByRole('status').filter({ hasText: 'connected' })).toBeVisible()
  })

  test('a text console shows colors, resizes, copies, pastes and reconnects', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/nodes/alder/shell')
    const text = page.locator('.xterm-rows')
    const run = async (command: string) => {
      await page.keyboard.type(command)
      await page.keyboard.press('Enter')
    }
    await expect(text.getByText('root@alder')).toHaveCSS('color', 'rgb(138, 226, 52)')
    await run('colors')
    await expect(text.locator('span[style*="rgb(0, 120, 240)"]')).toHaveCSS('background-color', 'rgb(0, 120, 240)')
    expect(await accessibilityViolations(page)).toEqual([])

    const rows = text.locator('> div')
    const before = await rows.count()
    await page.setViewportSize({ width: 390, height: 700 })
    await expect(rows).not.toHaveCount(before)
    await run('stty size')
    await expect(rows.filter({ hasText: new RegExp(`^${await rows.count()} \\d\\d\\s*$`) })).toBeVisible()
    expect(await fitsViewportWidth(page)).toBe(true)

    await run('echo marmalade')
    await rows.filter({ hasText: /^marmalade/ }).dblclick({ position: { x: 10, y: 5 }, force: true })
    await page.keyboard.press('Control+c')
    await page.keyboard.press('Control+v')
    await page.keyboard.press('Enter')
    await expect(text).toContainText('marmalade: command not found')

    for (const command of ['help', 'help', 'help']) await run(command)
    await page.getByRole('button', { name: 'Copy text' }).click()
    const copy = page.getByRole('dialog').getByRole('textbox')
    await expect(copy).toHaveValue(/marmalade: command not found/)
    await expect.poll(() => copy.evaluate((field) => field.scrollTop)).toBeGreaterThan(0)
    await page.keyboard.press('Escape')
    await expect(copy).toBeHidden()
    await page.locator('.xterm').click()

    await run('exit')
    await expect(page.getByRole('status').filter({ hasText: 'connection closed' })).toBeVisible()
    await page.keyboard.press('Shift+Tab')
    await expect(page.getByRole('button', { name: 'Reconnect' })).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('textbox', { name: 'Terminal input' })).toBeFocused()

    await page.getByRole('radio', { name: 'Screen' }).click()
    await expect(page).toHaveURL(/view=screen/)
    await expect(page.locator('canvas').first()).toBeVisible()
  })
})
