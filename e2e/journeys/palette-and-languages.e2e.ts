import { noProblemsHeadline, expect, test } from '../world.ts'

test('Ctrl-K finds a guest and opens it', async ({ page, signIn }) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
  await page.keyboard.type('jelly')
  await expect(page.getByRole('option', { name: /^jellyfin VM 103/ })).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/guests\/103/)
  await expect(page.getByRole('heading', { level: 1 })).toContainText('jellyfin')
})

test('search takes a verb alone, in the other language too, and asks for the guest', async ({ page, openSignedIn }) => {
  await openSignedIn(page, '/c/home-lab/nodes')
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByRole('combobox', { name: 'Search' }).fill('创建快照')
  await page.getByRole('option', { name: /^Take snapshot …/ }).click()
  await page.keyboard.type('jelly')
  await page.keyboard.press('Enter')
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Name').fill('from-search')
  await expect(dialog).toContainText('qm snapshot 103 from-search')
  await dialog.getByRole('button', { name: /^Take snapshot/ }).click()
  await expect(page.getByRole('region', { name: 'Running changes' })).toContainText(/from-search.* Done/)
  await expect(page).toHaveURL(/nodes$/)
})

test('the whole app switches to Chinese, and remembers the choice', async ({ page, signIn }) => {
  await page.goto('/sign-in')
  await page.getByText('简体中文').click()
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('登录')
  await page.reload()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('登录')
  await page.getByText('English').click()
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
})

test.describe('a Chinese browser', () => {
  test.use({ locale: 'zh-CN' })
  test('is greeted in Chinese', async ({ page }) => {
    await page.goto('/sign-in')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('登录')
  })
})
