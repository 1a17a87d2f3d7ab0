import type { Page } from '@playwright/test'
import type { Simulator } from '@steward/testing/start-simulator'
import { expect, test, withOwnServer } from '../world.ts'

const codeOf = (output: string) => /[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}/.exec(output)?.[0] ?? ''

test.describe('on a new machine', () => {
  test.use(withOwnServer)

  test('first start: code, address, certificate, one password, overview', async ({
    page,
    simulator,
    startOwnServer,
  }) => {
    const server = await startOwnServer({})
    const code = codeOf(server.output())
    const node = simulator.nodes[0]
    await page.goto(`${server.url}/`)
    await expect(page).toHaveURL(/\/setup/)

    await page.getByRole('textbox', { name: 'Set-up code' }).fill('WRNG-WRNG-WRNG')
    await page.getByRole('button', { name: 'Continue' }).click()
    await expect(page.getByText('Wrong code', { exact: false })).toBeVisible()
    await page.getByRole('textbox', { name: 'Set-up code' }).fill(code)
    await page.getByRole('button', { name: 'Continue' }).click()

    // The join information of PVE says which certificate to expect.
    const joinText = (fingerprint = '') =>
      btoa(JSON.stringify({ ipAddress: `${node?.host}:${node?.port}`, fingerprint }))
    await page.getByLabel('Address', { exact: true }).fill(joinText('00:'.repeat(32)))
    await page.getByRole('button', { name: 'Show certificate' }).click()
    await expect(page.getByText('This is not the certificate in the join information', { exact: false })).toBeVisible()
    await expect(page.getByRole('button', { name: 'Trust certificate' })).toHaveAttribute('aria-disabled', 'true')
    await page.getByRole('button', { name: 'Change address' }).click()
    await page.getByLabel('Address', { exact: true }).fill(joinText(node?.fingerprint))
    await page.getByRole('button', { name: 'Show certificate' }).click()
    await expect(page.getByText('no comparison is needed', { exact: false })).toBeVisible()
    await page.getByRole('button', { name: 'Change address' }).click()

    await page.getByLabel('Address', { exact: true }).fill(`${node?.host}:${node?.port}`)
    await page.reload()
    await expect(page.getByLabel('Address', { exact: true })).toHaveValue(`${node?.host}:${node?.port}`)
    await page.getByRole('button', { name: 'Show certificate' }).click()
    const shown = (await page.getByRole('main').innerText()).replaceAll(/\s/g, '')
    await expect
      .poll(
        async () => (await page.getByRole('main').innerText()).replaceAll(/\s/g, '').includes(node?.fingerprint ?? '?'),
        { message: shown.slice(0, 400) },
      )
      .toBe(true)
    await expect(page.getByText('openssl x509', { exact: false })).toBeVisible()
    await page.getByLabel('The fingerprint on the node is the same').check()
    await page.getByRole('button', { name: 'Trust certificate' }).click()

    await page.getByText('Create API token').click()
    await expect(page.getByText('pveum role add StewardReader', { exact: false })).toBeVisible()
    await page.getByLabel('User name').fill('root')
    await page.getByLabel('Password').fill('steward-demo')
    await page.getByRole('button', { name: 'Sign in and create' }).click()
    await expect(page.getByRole('link', { name: /^Set up (SSH access|notifications)$/ })).toHaveCount(2)
    await page.getByRole('link', { name: 'Go to overview' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/problem|Checking|unknown/)
    await expect(page.getByText('alder').first()).toBeVisible()
  })
})

/** What the installer on a node passes to Steward. */
const installedOn = ({ nodes: [node] }: Simulator, fingerprint = node?.fingerprint) => ({
  STEWARD_DEMO_CONTROL_URL: undefined,
  STEWARD_SETUP_ADDRESS: `${node?.host}:${node?.port}`,
  STEWARD_SETUP_FINGERPRINT: fingerprint,
})

async function enterCode(page: Page, code: string | null) {
  await page.goto('/')
  await page.getByRole('textbox', { name: 'Set-up code' }).fill(code ?? '')
  await page.getByRole('button', { name: 'Continue' }).click()
}

test.describe('after an installation on the node', () => {
  test.use({ serverEnv: ({ simulator }, use) => use(installedOn(simulator)) })

  test('the set-up is the code and one password', async ({ page, server }) => {
    await enterCode(page, server.setupCode)
    await page.getByLabel('Password').fill('steward-demo')
    await page.getByRole('button', { name: 'Sign in and create' }).click()
    await expect(page.getByRole('link', { name: /^Set up (SSH access|notifications)$/ })).toHaveCount(2)
    await page.getByRole('link', { name: 'Go to overview' }).click()
    await expect(page.getByText('alder').first()).toBeVisible()
  })
})

test.describe('after an installation on a node that has another certificate now', () => {
  test.use({ serverEnv: ({ simulator }, use) => use(installedOn(simulator, `${'00:'.repeat(31)}00`)) })

  test('it must be compared before a password is asked', async ({ page, server }) => {
    await enterCode(page, server.setupCode)
    await expect(page.getByText('not the certificate that the node had', { exact: false })).toBeVisible()
    await expect(page.getByRole('button', { name: 'Trust certificate' })).toHaveAttribute('aria-disabled', 'true')
  })
})
