import type { Page } from '@playwright/test'
import type { Simulator } from '@steward/testing/start-simulator'
import { headline, manualStep, pressCounter, runCommand } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { violationsAtBothWidths, fitsViewportWidth } from '../page-checks.ts'
import { expect, phone, test } from '../world.ts'

const soon = { timeout: 60_000 }
const theFix = (page: Page) => page.getByRole('link', { name: /^(Open quorum|What to do)$/ }).first()
const screen = (page: Page) => page.locator('.xterm-rows')
const onNode = (simulator: Simulator, node: string, line: string) =>
  simulator.ask<{ status: number; output: string }>('/terminal', { node, line })

test.describe('two of three nodes have no power, on a phone', () => {
  test.use(phone)

  test('the last one accepts changes again within seven presses', async ({ page, signIn, simulator }) => {
    const presses = pressCounter()
    const change = () => onNode(simulator, 'alder', 'pct set 102 --tags repaired')
    await signIn(page)
    for (const node of ['birch', 'cedar']) await simulator.event('node-power-off', { node, unplugged: true })
    await expect(headline(page)).toContainText('No quorum', soon)
    await expect(page.getByText(/reset themselves/)).toHaveCount(0)
    await presses.on(theFix(page))
    await expect(headline(page)).toHaveText('No quorum: birch and cedar are offline', soon)
    const wake = page.getByRole('button', { name: 'Wake birch and cedar' })
    await expect(wake).toBeInViewport()
    await presses.on(wake)
    await presses.on(page.getByRole('dialog').getByRole('button', { name: /by Wake-on-LAN/ }))
    await expect(page.getByText('cedar has not answered yet')).toBeVisible()
    await presses.on(page.getByRole('button', { name: 'Let alder work alone' }))
    await page.getByLabel('Type “birch cedar” to confirm').fill('birch cedar')
    await presses.on(page.getByRole('button', { name: 'Confirm and lower the votes' }))
    await expect(screen(page)).toContainText('root@alder:~# pvecm expected 1', soon)
    await expect(page.getByText('If an offline node (birch, cedar) is in fact running')).toBeInViewport()
    await expect(runCommand(page)).toBeInViewport()
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await violationsAtBothWidths(page)).toEqual([])
    expect((await change()).status).toBe(1)
    await presses.on(runCommand(page))
    await expect(page.getByText('alder has quorum again')).toBeVisible(soon)
    await expect(headline(page)).toHaveText('alder works alone and accepts changes', soon)
    await expect(page.getByRole('link', { name: 'Recover the guests of birch' })).toBeVisible()
    await expect(page).toHaveURL(/\/quorum$/)
    expect((await change()).status).toBe(0)
    expect(presses.count).toBeLessThanOrEqual(7)
  })
})

test.describe('a node is dead, on a phone', () => {
  test.use({ scenario: 'three-nodes-one-dead', ...phone })

  test('its guest runs on another node within seven presses', async ({ page, signIn, simulator }) => {
    const presses = pressCounter()
    await signIn(page)
    await expect(headline(page)).toHaveText('blue is offline')
    await presses.on(theFix(page))
    await expect(page.getByText('local-lvm:vm-303-disk-0 exists only on blue')).toBeVisible()
    expect(await fitsViewportWidth(page)).toBe(true)
    expect(await violationsAtBothWidths(page)).toEqual([])
    const mail = page
      .getByRole('region', { name: /affected$/ })
      .getByRole('listitem')
      .filter({ has: page.getByRole('link', { name: 'mail', exact: true }) })
    const start = mail.getByRole('link', { name: /^Start on / })
    const target = ((await start.textContent()) ?? '').replace('Start on ', '')
    await presses.on(start)
    // Silence proves nothing; only a user can confirm that the node is off.
    await expect(page.getByText('blue does not answer, which does not prove that it is off')).toBeVisible()
    await expect(page.getByText('blue is powered off and stays off')).toBeVisible()
    const confirm = page.getByRole('button', { name: `Start mail on ${target}` })
    await expect(confirm).toHaveAttribute('aria-disabled', 'true')
    await page.getByLabel('Type blue to confirm').fill('blue')
    await presses.on(confirm)
    await expect(manualStep(page)).toContainText('If blue is in fact running', soon)
    await expect(screen(page)).toContainText('# test ! -e')
    expect(await fitsViewportWidth(page)).toBe(true)
    await presses.on(runCommand(page))
    await expect(headline(page)).toHaveText(`mail was started on ${target}`, soon)
    expect((await onNode(simulator, target, 'qm status 301')).output).toBe('status: running\n')
    expect(presses.count).toBeLessThanOrEqual(7)
    await navigate(page, '/c/three-nodes-one-dead/nodes/blue')
    await expect(page.getByRole('region', { name: 'Changed since it failed' })).toContainText(`Start mail on ${target}`)
  })
})

test.describe('an administrator who is not root', () => {
  test.use({ scenario: 'two-nodes-one-down', withOwnContext: true })

  test('can copy the command while no terminal opens, and gets it typed only after the login', async ({
    page,
    signIn,
    simulator,
  }) => {
    const grant = 'pvecm expected 1 && pveum acl modify / --users lena@pve --roles Administrator && pvecm expected 2'
    expect(await onNode(simulator, 'north', grant)).toEqual({ status: 0, output: '' })
    let isRefused = true
    await page.routeWebSocket(/consoles/, (socket) => (isRefused ? socket.close() : socket.connectToServer()))
    await signIn(page, 'lena@pve')
    await navigate(page, '/c/two-nodes-one-down/cluster/quorum')
    await page.getByRole('button', { name: 'Let north work alone' }).click(soon)
    await page.getByLabel('Type south to confirm').fill('south')
    await page.keyboard.press('Enter')
    await expect(page.getByText('The shell of north is not connected')).toBeVisible(soon)
    await expect(page.getByText('Run this as root on north').locator('..')).toContainText('pvecm expected 1')
    isRefused = false
    await page.getByRole('button', { name: 'Reconnect' }).click()
    await expect(page.getByText('Sign in as root in the terminal')).toBeVisible()
    await expect(runCommand(page)).toBeDisabled()
    await page.keyboard.type('root\n')
    await expect(screen(page)).toContainText('Password:')
    await expect(screen(page)).not.toContainText('pvecm')
    await page.keyboard.type('steward-demo\n')
    await expect(screen(page)).toContainText('# pvecm expected 1')
    await page.keyboard.press('Enter')
    await expect(page.getByText('north has quorum again')).toBeVisible(soon)
  })
})
