import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { totp } from '@steward/testing/totp'
import { inMainMenu } from '../locators.ts'
import { expect, inOneWorld, noProblemsHeadline, test, withOwnServer } from '../world.ts'

inOneWorld(() => {
  test.beforeEach(({ signOut }) => signOut())

  test('a wrong password shows PVE’s message, the right one opens the overview, and signing out closes it', async ({
    page,
    signInByForm,
  }) => {
    await page.goto('/sign-in')
    await page.getByLabel('User name').fill('root')
    await page.getByLabel('Password').fill('not this')
    await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    await expect(page.getByText('authentication failure')).toBeVisible()
    await signInByForm(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)

    await page.getByRole('button', { name: 'Account of root@pam' }).click()
    await page.getByRole('button', { name: 'Sign out', exact: true }).click()
    await expect(page).toHaveURL(/sign-in/)
    await page.goto('/c/home-lab/guests')
    await expect(page).toHaveURL(/sign-in/)
  })

  test('a second factor by TOTP', async ({ page, signInByForm, simulator }) => {
    await signInByForm(page, 'otto@pve')
    const secret = simulator.accounts.find((account) => account.username === 'otto@pve')?.totpSecret ?? ''
    const { now } = await simulator.ask<{ now: number }>('/state')
    await page.getByLabel('TOTP app').fill(totp(secret, now))
    await page.getByRole('button', { name: 'Confirm' }).click()
    await expect(page.getByRole('button', { name: 'Account of otto@pve' })).toBeVisible()
    // Otto may not list backups, and nobody else is signed in.
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Status unknown: 1 item')
  })

  test('an OpenID realm signs in at its provider and comes back to the page that was asked for', async ({ page }) => {
    await page.goto('/c/home-lab/guests/101')
    const button = page.getByRole('button', { name: 'Sign in with Home SSO' })
    await button.click()
    await page.getByRole('link', { name: 'Cancel' }).click()
    await expect(page.getByRole('alert')).toContainText('access_denied')
    // A provider that does not know the redirect URL never redirects back.
    await page.goto('/c/home-lab/guests/101')
    await button.click()
    await page.getByRole('link', { name: 'lena' }).waitFor()
    await page.goBack()
    await expect(page.getByText('/api/session/openid')).toBeVisible()
    await button.click()
    await page.getByRole('link', { name: 'lena' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('home-assistant')
    await expect(page.getByRole('button', { name: 'Account of lena@sso' })).toBeVisible()
  })

  test('a form survives a reload and the end of its session, which hides it until the next sign-in', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=save-point&vmid=101')
    const name = page.getByLabel('Name', { exact: true })
    await name.fill(' ')
    await expect(page.getByText('Enter a name', { exact: true })).toBeVisible()
    await name.fill('before')
    await page.reload()
    await expect(name).toHaveValue('before')
    await expect(page).toHaveURL(/draft=/)

    await page.context().clearCookies()
    await name.fill('before the new router')
    const dialog = page.getByRole('dialog', { name: 'Sign in' })
    await expect(dialog.getByLabel('User name')).toHaveValue('root')
    await page.keyboard.press('Escape')
    await expect(name).toBeHidden()
    await dialog.getByLabel('Password').fill('steward-demo')
    await page.keyboard.press('Enter')
    await expect(dialog).toBeHidden()
    await expect(name).toBeVisible()
    await expect(name).toHaveValue('before the new router')
    await inMainMenu(page, 'Guests').click()
    await expect(page.getByText('jellyfin')).toBeVisible()
  })

  test('the URL of an unknown cluster keeps the top bar, and a failed sign-out is reported', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/nowhere/guests')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Page not found')
    // Imitates a tab that was already open when another tab switched to this scenario.
    await page.goto('/c/healthy/guests')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('The demo now shows another scenario')
    await page.getByRole('button', { name: /root@pam/ }).click()
    await page.route('**/api/**', (route) => route.abort('internetdisconnected'))
    await page.getByRole('button', { name: 'Sign out', exact: true }).click()
    await expect(page.getByRole('alert')).toBeVisible()
  })
})

test.describe('in a new browser', () => {
  test.use(withOwnServer)

  test('when PVE’s sign-in is down, the code from the terminal opens the last known state', async ({
    page,
    simulator,
    startOwnServer,
  }) => {
    const node = simulator.nodes[0]
    const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
    writeFileSync(tokenFile, simulator.readingToken)
    const server = await startOwnServer({
      STEWARD_PVE_URL: `https://${node?.host}:${node?.port}`,
      STEWARD_PVE_FINGERPRINT: node?.fingerprint ?? '',
      STEWARD_PVE_TOKEN_FILE: tokenFile,
    })
    await expect.poll(async () => (await fetch(`${server.url}/readyz`)).status).toBe(200)
    for (const { name } of simulator.nodes) await simulator.event('node-power-off', { node: name })
    await page.goto(`${server.url}/sign-in`)
    const code = /read-only view: (\S+)/.exec(server.output())?.[1] ?? ''
    await page.getByLabel('Terminal code').fill(code)
    await page.getByRole('button', { name: 'Open read-only' }).click()
    await expect(page.getByText('opened with a terminal code', { exact: false })).toBeVisible()
    await expect(page.getByText('alder').first()).toBeVisible()
    await expect(page.getByText(noProblemsHeadline)).toHaveCount(0)
  })
})
