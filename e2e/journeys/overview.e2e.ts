import { inMainMenu } from '../locators.ts'
import { expect, inOneWorld, noProblemsHeadline, test } from '../world.ts'

inOneWorld(() => {
  test('the headline waits for late problems', async ({ page, signIn }) => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    await page.addInitScript(() => {
      new MutationObserver(() => {
        const headline = document.querySelector('h1')?.textContent ?? ''
        document.documentElement.dataset['said'] += `${headline} `
      }).observe(document, { childList: true, subtree: true, characterData: true })
      // A route would turn the browser's cache off.
      const realFetch = fetch
      globalThis.fetch = async (address, init) => {
        if (typeof address === 'string' && address.endsWith('/findings')) {
          await new Promise((done) => setTimeout(done, 1000))
          document.documentElement.dataset['late'] = 'findings'
        }
        return realFetch(address, init)
      }
    })
    await page.reload()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^No /)
    await expect(page.locator('html')).toHaveAttribute('data-late', 'findings')
    const said = await page.locator('html').getAttribute('data-said')
    expect(said).toContain('Overview')
    expect(said).not.toContain('Checking')
  })

  test('a healthy cluster says so in one sentence, and a node that dies is shown without a reload', async ({
    page,
    signIn,
    simulator,
  }) => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    await expect(page.getByTitle(/^Data updated/)).toContainText(/just now|\d+\ss ago/)
    for (const node of ['alder', 'birch', 'cedar']) await expect(page.getByRole('region', { name: node })).toBeVisible()
    await expect(
      page.getByRole('region', { name: 'birch' }).getByRole('link', { name: 'paperless', exact: true }),
    ).toBeVisible()
    const answers = page.getByRole('list', { name: 'At a glance' })
    for (const answer of [/All \d+ succeeded/, /\d security fixes/, /Quorum holds/])
      await expect(answers).toContainText(answer)
    await expect(page.getByRole('navigation').getByRole('link', { name: /^Updates \d+ waiting/ })).toBeVisible()
    await expect(page.getByRole('region', { name: 'Since yesterday' })).toBeInViewport({ ratio: 1 })

    await simulator.event('node-power-off', { node: 'cedar' })
    await simulator.advance(15)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('cedar is offline')
    await inMainMenu(page, 'Guests').click()
    const row = page.getByRole('row', { name: /frigate/ })
    await expect(row.getByRole('cell', { name: 'state unknown, was running' })).toBeVisible()
  })

  test('the demo banner switches the scenario without a new sign-in', async ({ page, signIn }) => {
    await signIn(page)
    await page.getByLabel('Demo scenario').selectOption('three-nodes-one-dead')
    await expect(page).toHaveURL(/three-nodes-one-dead/)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('blue is offline')
  })
})

test.describe('a large cluster', () => {
  test.use({ scenario: 'large' })
  test('shows a map instead of columns, and the same data as a table', async ({ page, signIn }) => {
    await signIn(page)
    await page.getByText('Table', { exact: true }).click()
    await expect(page.getByRole('table').first().getByRole('link').first()).toBeVisible()
  })
})

test.describe('a token without permissions', () => {
  test.use({ scenario: 'poor-token' })
  test('is never shown as an empty, healthy cluster, and the missing permission is named', async ({ page, signIn }) => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/permission/i)

    await page.getByRole('link', { name: 'Cluster', exact: true }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Quorum unknown')
    await expect(page.getByText('Missing permission: Sys.Audit on /')).toBeVisible()
  })
})
