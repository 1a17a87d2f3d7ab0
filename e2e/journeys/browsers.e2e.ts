import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
  test('a browser that is too old is told what it needs, and can open the board', async ({ page }) => {
    await page.addInitScript(() => void (CSS.supports = () => false))
    await page.goto('/')
    await expect(page.getByText('This browser is too old')).toBeVisible()
    await expect(page.locator('#root')).toBeEmpty()
    await page.getByRole('link', { name: 'household board' }).click()
    await expect(page.getByRole('heading', { name: 'Connect this screen' })).toBeVisible()
  })

  test('the console works with the language C, and without the functions that Safari 16.4 lacks', async ({
    page,
    signIn,
  }) => {
    await page.addInitScript(() => {
      Object.defineProperty(Navigator.prototype, 'language', { get: () => 'C' })
      for (const [owner, name] of [
        [Map, 'groupBy'],
        [URL, 'parse'],
        [URL, 'canParse'],
      ] as const)
        Reflect.deleteProperty(owner, name)
    })
    await signIn(page)
    await page.getByRole('main').getByRole('link', { name: 'birch', exact: true }).first().click()
    await expect(page.getByRole('figure').first().locator('canvas')).toBeVisible()
    await page.getByRole('navigation').getByRole('link', { name: 'Backups' }).click()
    await expect(page.getByRole('table')).toContainText('paperless')
  })

  test("a guest's IP address is copied without the clipboard API, as over plain http", async ({
    page,
    openSignedIn,
    signOut,
  }) => {
    await signOut()
    await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'))
    await openSignedIn(page, '/c/home-lab/guests/103')
    expect(await page.evaluate(() => 'clipboard' in navigator)).toBe(false)
    await page
      .getByRole('definition')
      .filter({ hasText: '192.168.1.123' })
      .getByRole('button', { name: 'Copy' })
      .click()
    await page.keyboard.press('Control+k')
    const search = page.getByRole('combobox', { name: 'Search' })
    await search.press('Control+v')
    await expect(search).toHaveValue('192.168.1.123')
  })
})

test('the crash page shows the error that caused it', async ({ openOtherTab, signIn }) => {
  // The usual page fails its test on any logged error.
  const page = await openOtherTab()
  await signIn(page)
  await page.evaluate(() => {
    HTMLCanvasElement.prototype.getContext = () => {
      throw new RangeError('no canvas here')
    }
  })
  await page.getByRole('main').getByRole('link', { name: 'birch', exact: true }).first().click()
  await expect(page.getByText('RangeError: no canvas here')).toBeVisible()
})
