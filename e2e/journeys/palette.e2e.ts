import { navigate } from '../navigate.ts'
import { noProblemsHeadline, expect, test } from '../world.ts'

test('search opens pages by keyboard alone, and takes a verb in the other language and asks for its guest', async ({
  page,
  signIn,
}) => {
  await signIn(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
  await page.keyboard.type('jelly')
  await expect(page.getByRole('option', { name: /^jellyfin VM 103/ })).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/guests\/103/)
  await expect(page.getByRole('heading', { level: 1 })).toContainText('jellyfin')

  await page.keyboard.press('Control+k')
  await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
  await page.keyboard.type('quorum')
  await expect(page.getByRole('option', { name: /Quorum/ })).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1, name: /any 1 node can fail/ })).toBeFocused()

  await navigate(page, '/c/home-lab/nodes')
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
