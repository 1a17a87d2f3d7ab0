import type { Page } from '@playwright/test'
import { expect, type Server, test } from '../world.ts'

const codeOf = (output: string) => /[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}/.exec(output)?.[0] ?? ''

/** Goes from a fresh installation to a connected cluster. */
test('first start: code, address, certificate, one password, overview', async ({ page, simulator, startOwnServer }) => {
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
  const joinText = (fingerprint = '') => btoa(JSON.stringify({ ipAddress: `${node?.host}:${node?.port}`, fingerprint }))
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

test.describe('after an installation on the node', () => {
  const settings = (address: string, fingerprint = '') => ({
    STEWARD_SETUP_ADDRESS: address,
    STEWARD_SETUP_FINGERPRINT: fingerprint,
  })

  async function enterCode(page: Page, server: Omit<Server, 'stop'>) {
    await page.goto(`${server.url}/`)
    await page.getByRole('textbox', { name: 'Set-up code' }).fill(codeOf(server.output()))
    await page.getByRole('button', { name: 'Continue' }).click()
  }

  test('the set-up is the code and one password', async ({ page, simulator, startOwnServer }) => {
    const node = simulator.nodes[0]
    await enterCode(page, await startOwnServer(settings(`${node?.host}:${node?.port}`, node?.fingerprint)))
    await page.getByLabel('Password').fill('steward-demo')
    await page.getByRole('button', { name: 'Sign in and create' }).click()
    await expect(page.getByRole('link', { name: /^Set up (SSH access|notifications)$/ })).toHaveCount(2)
    await page.getByRole('link', { name: 'Go to overview' }).click()
    await expect(page.getByText('alder').first()).toBeVisible()
  })

  test('another certificate must be compared before a password is asked', async ({
    page,
    simulator,
    startOwnServer,
  }) => {
    const node = simulator.nodes[0]
    await enterCode(page, await startOwnServer(settings(`${node?.host}:${node?.port}`, `${'00:'.repeat(31)}00`)))
    await expect(page.getByText('not the certificate that the node had', { exact: false })).toBeVisible()
    await expect(page.getByRole('button', { name: 'Trust certificate' })).toHaveAttribute('aria-disabled', 'true')
  })
})
