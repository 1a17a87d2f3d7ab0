import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { chromium, expect, type Browser, type BrowserContextOptions, type Page } from '@playwright/test'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import { findBrowser } from './find-browser.ts'

/** Takes the documentation's screenshots from the demo. Pass names as arguments to take only those. */
const root = join(import.meta.dirname, '..')
const desktop = { viewport: { width: 1440, height: 860 }, deviceScaleFactor: 1.25 }
const phone = { viewport: { width: 390, height: 780 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true }

type Shot = {
  name: string
  scenario?: string
  options?: BrowserContextOptions
  /** Navigates from the overview to the view to capture. If it returns a page, that page is captured. */
  open?: (page: Page) => Promise<Page | void>
}

const shots: readonly Shot[] = [
  { name: 'overview' },
  { name: 'overview-dark', options: { colorScheme: 'dark' } },
  { name: 'overview-zh', options: { locale: 'zh-CN' } },
  { name: 'phone', options: phone },
  { name: 'guest', open: editMemory },
  { name: 'application', open: planApplicationUpdate },
  { name: 'clones', open: planClones },
  { name: 'board', open: pairBoard },
  // Last of its scenario, because it adds guests.
  { name: 'result', open: createClones },
  { name: 'problem', scenario: 'three-nodes-one-dead', open: (page) => page.getByText('What to do').first().waitFor() },
  { name: 'repair', scenario: 'two-nodes-one-down', open: repairQuorum },
  { name: 'force-stop', scenario: 'hung-shutdown', open: openHangingGuest },
]

async function editMemory(page: Page) {
  await page.goto('/c/home-lab/guests/105/hardware?edit=memory')
  await page.getByRole('main').getByRole('textbox').fill('8192')
  await page.getByRole('radio', { name: /^Reboot now/ }).check()
}

async function planApplicationUpdate(page: Page) {
  await page.goto('/c/home-lab/guests/113')
  await page.getByRole('link', { name: 'Update mealie' }).click({ timeout: 180_000 })
  await page.getByRole('radio', { name: 'Ask me' }).waitFor()
}

async function planClones(page: Page) {
  await page.goto('/c/home-lab/guests/900')
  await page.getByRole('button', { name: 'Clone', exact: true }).click()
  await page.getByRole('link', { name: 'More options' }).click()
  await page.waitForURL(/runs\/ask/)
  await page.getByLabel('Name', { exact: true }).fill('web-#')
  await page.getByLabel('Number of clones').fill('3')
  await page
    .getByLabel('SSH public keys')
    .fill('ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena')
  await page.getByLabel('Spread over nodes').check()
  await page.getByRole('button', { name: 'Next' }).click()
  await page.getByLabel('Boot disk').fill('20')
  await page.getByRole('button', { name: 'Next' }).click()
  await page.getByLabel('IPv4/CIDR').fill('192.168.1.150/24')
  await page.getByText('No other guest is configured with these addresses').waitFor()
}

async function createClones(page: Page) {
  await planClones(page)
  await page.getByRole('button', { name: 'Show plan' }).click()
  await page.getByRole('button', { name: /3 times$/ }).click()
  await page.getByText('Each answers on SSH').waitFor({ timeout: 180_000 })
}

async function pairBoard(page: Page) {
  await page.goto('/settings/boards')
  const tablet = await page.context().newPage()
  await tablet.goto('/board')
  const code = await tablet.getByText(/^[A-Z0-9]{3} [A-Z0-9]{3}$/).textContent()
  await page.getByLabel('Code on the device').fill(code ?? '')
  await page.getByRole('button', { name: 'Pair', exact: true }).click()
  await tablet.getByRole('heading', { name: 'Everything works' }).waitFor()
  return tablet
}

async function openHangingGuest(page: Page) {
  await page.goto('/c/hung-shutdown/guests/101')
  await page.getByRole('button', { name: 'Force stop' }).first().click()
  await page.getByRole('dialog').getByRole('button', { name: 'Force stop web' }).waitFor()
}

async function repairQuorum(page: Page) {
  await page.goto('/c/two-nodes-one-down/cluster/quorum')
  await page.getByRole('button', { name: 'Let north work alone' }).click()
  await page.getByLabel('Type south to confirm').fill('south')
  await page.getByRole('button', { name: 'Confirm and lower the votes' }).click()
  await page.getByText('or press Enter in the terminal').waitFor()
}

async function startDemo(scenario: string) {
  const demo = spawn(process.execPath, [join(root, 'tools/demo.ts'), '--scenario', scenario], {
    env: { ...process.env, STEWARD_PORT: '0' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  killChildOnExit(demo)
  const baseURL = await new Promise<string>((settle, fail) => {
    demo.stdout.on('data', (chunk: Buffer) => {
      const [, url] = /Steward is at (\S+)/.exec(chunk.toString()) ?? []
      if (url !== undefined) settle(url)
    })
    demo.once('exit', () => fail(new Error('the demo ended')))
  })
  const stop = async () => {
    demo.kill('SIGTERM')
    await once(demo, 'exit')
  }
  return { baseURL, stop }
}

/**
 * Waits for the first checks, also those for updates, on a blank page, because an open page would use up requests that
 * the checks need.
 */
async function firstChecks(page: Page) {
  const overview = new URL(page.url())
  const [, , cluster] = overview.pathname.split('/')
  await page.goto('about:blank')
  const read = async (path: string) => (await page.request.get(`/api/clusters/${cluster}${path}`)).json()
  const areDone = async () => {
    const { judgement }: { judgement: { complete: boolean } } = await read('')
    const { guests }: { guests: { count: unknown }[] } = await read('/guest-updates')
    const runs: { state: string }[] = await read('/runs')
    return judgement.complete && guests.some(({ count }) => count) && runs.every(({ state }) => state !== 'running')
  }
  await expect.poll(areDone, { timeout: 600_000, intervals: [2_000] }).toBe(true)
  await page.goto(overview.href)
}

async function take(browser: Browser, baseURL: string, { name, scenario, options, open }: Shot) {
  const context = await browser.newContext({
    ...desktop,
    baseURL,
    locale: 'en-GB',
    timezoneId: 'Europe/Zurich',
    reducedMotion: 'reduce',
    ...options,
  })
  const page = await context.newPage()
  await page.goto('/sign-in')
  await page.getByRole('button', { name: /^(Enter the demo|进入演示)$/ }).click()
  await page.waitForURL('**/c/**')
  // Problems appear immediately, but a healthy cluster is only declared healthy once all checks have finished.
  if (scenario === undefined) await firstChecks(page)
  const shown = (await open?.(page)) ?? page
  // A page's strings and images load right after the page itself.
  await shown.locator('h1', { hasText: /\S/ }).waitFor()
  await shown.waitForTimeout(3_000)
  // The demo banner is not part of the product.
  await shown.evaluate(() => document.querySelector('[data-demo]')?.remove())
  const devtools = await context.newCDPSession(shown)
  const { data } = await devtools.send('Page.captureScreenshot', { format: 'webp', quality: 80 })
  writeFileSync(join(root, 'docs/shots', `${name}.webp`), data, 'base64')
  await context.close()
}

const only = process.argv.slice(2)
const wanted = shots.filter(({ name }) => only.length === 0 || only.includes(name))
const executablePath = findBrowser()
const browser = await chromium.launch(executablePath === null ? {} : { executablePath })
for (const [scenario, group] of Map.groupBy(wanted, (shot) => shot.scenario ?? 'home-lab')) {
  const demo = await startDemo(scenario)
  for (const shot of group) {
    console.log(`docs/shots/${shot.name}.webp`)
    await take(browser, demo.baseURL, shot)
  }
  await demo.stop()
}
await browser.close()
