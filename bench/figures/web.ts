import { readFileSync } from 'node:fs'
import { get } from 'node:http'
import { join } from 'node:path'
import { chromium, type Browser } from '@playwright/test'
import { findBrowser } from '../../e2e/find-browser.ts'
import { atMost, median, type Benchmark } from '../figure.ts'
import { root, startSteward } from '../steward-process.ts'
import { untilLookedAt } from '../until-looked-at.ts'
import { withWorld } from '../world.ts'

const dist = join(root, 'apps/web/dist')
const kib = (bytes: number) => bytes / 1024

/** Bytes of the body on the wire, for a browser without TLS: these accept gzip, but not brotli. */
const transferred = (url: string) =>
  new Promise<number>((done, failed) => {
    get(url, { headers: { 'accept-encoding': 'gzip, deflate' } }, (response) => {
      if (response.statusCode !== 200) failed(new Error(`${url}: ${response.statusCode}`))
      let bytes = 0
      response.on('data', (chunk: Buffer) => (bytes += chunk.length)).on('end', () => done(bytes))
    }).on('error', failed)
  })

/**
 * The bytes that are transferred before the browser shows anything, and until the overview is complete: all files, as the server
 * sends them.
 */
export const webSize: Benchmark = {
  figures: ['web.entry-gzip-kib', 'web.overview-gzip-kib', 'board.gzip-kib'],
  async run() {
    const html = readFileSync(join(dist, 'index.html'), 'utf8')
    const entry = [...html.matchAll(/(?:src|href)="(\/[^"]+\.(?:js|css))"/g)].map((match) => match[1] ?? '')
    return withWorld('home-lab', async (simulator) => {
      const steward = await startSteward(simulator)
      const files = new Set<string>()
      const browser = await launch()
      const sum = async (names: Iterable<string>) => {
        let bytes = 0
        for (const name of names) bytes += await transferred(`${steward.url}${name}`)
        return kib(bytes)
      }
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
        page.on('response', (response) => {
          const path = new URL(response.url()).pathname
          if (/\.(js|css|svg|webmanifest|png)$/.test(path) || path === '/' || path.startsWith('/c/'))
            files.add(/\.\w+$/.test(path) ? path : '/index.html')
        })
        await page.goto(`${steward.url}/c/cluster`)
        await page.getByRole('heading', { level: 1 }).waitFor()
        await page.waitForLoadState('networkidle').catch(() => undefined)
        await page.waitForTimeout(1500)
        const overview = [...files].filter((file) => !file.endsWith('sw.js'))
        return [
          atMost('web.entry-gzip-kib', await sum(entry), 130, 'KiB'),
          atMost('web.overview-gzip-kib', await sum(overview), 200, 'KiB'),
          atMost('board.gzip-kib', await sum(await filesOfBoard(browser, steward.url)), 100, 'KiB'),
        ]
      } finally {
        await browser.close()
        await steward.stop()
      }
    })
  },
}

/** A board loads the same whether it waits or is paired: it has no parts that come later. */
async function filesOfBoard(browser: Browser, url: string): Promise<string[]> {
  const page = await browser.newPage()
  const files = new Set(['/board.html'])
  page.on('response', (response) => {
    const path = new URL(response.url()).pathname
    if (/\.(js|css|svg|webmanifest|png)$/.test(path)) files.add(path)
  })
  await page.goto(`${url}/board`)
  await page.getByRole('heading').waitFor()
  await page.close()
  return [...files]
}

/** Opening the list and filtering it: 5,000 guests against 50. */
export const webList: Benchmark = {
  figures: ['web.list-5000-ratio'],
  async run() {
    const many = await listTimes('large', [])
    const few = await listTimes('large', ['--guests', '50'])
    return [atMost('web.list-5000-ratio', median(many) / median(few), 1.5)]
  },
}

const pressAndWait = `new Promise((done) => {
  const begin = performance.now()
  new MutationObserver((_, observer) => {
    if (!document.querySelector('main form input')) return
    observer.disconnect()
    requestAnimationFrame(() => done(performance.now() - begin))
  }).observe(document.body, { childList: true, subtree: true })
  for (const button of document.querySelectorAll('[role=menuitem]')) if (button.textContent.trim() === 'Edit') button.click()
})`

/** From the press of "Edit" on a guest's page to a field that accepts typing. */
export const formOpen: Benchmark = {
  figures: ['form.open-ms'],
  run: () =>
    withWorld('healthy', async (simulator) => {
      const steward = await startSteward(simulator)
      const browser = await launch()
      const times: number[] = []
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
        for (let round = 0; round < 6; round += 1) {
          await page.goto(`${steward.url}/c/cluster/guests/101`)
          await page.getByLabel('More actions', { exact: true }).click()
          const edit = page.getByRole('menuitem', { name: 'Edit' })
          await edit.waitFor()
          // A person needs as long to find it in the menu.
          await page.waitForTimeout(500)
          // Measured in the page: a press and a look from outside cost more than the form.
          const opened = await page.evaluate<number>(pressAndWait)
          // The first visit warms the HTTP cache and is not counted.
          if (round > 0) times.push(opened)
        }
      } finally {
        await browser.close()
        await steward.stop()
      }
      return [atMost('form.open-ms', median(times), null, 'ms')]
    }),
}

const listTimes = (scenario: string, args: readonly string[]) =>
  withWorld(
    scenario,
    async (simulator) => {
      const steward = await startSteward(simulator)
      // The first look at 5,000 guests keeps the server and the simulator busy, and has a figure of its own.
      await untilLookedAt(steward)
      const browser = await launch()
      const times: number[] = []
      try {
        const page = await signedIn(browser, steward.url, await steward.cookie())
        // The first visit warms the HTTP cache and is not counted.
        for (let round = 0; round < 6; round += 1) {
          const start = performance.now()
          await page.goto(`${steward.url}/c/cluster/guests`)
          await page.getByRole('row').nth(1).waitFor()
          await page.getByRole('searchbox').fill('1')
          await page.waitForURL(/q=/)
          await page.getByRole('row').nth(1).waitFor()
          if (round > 0) times.push(performance.now() - start)
        }
      } finally {
        await browser.close()
        await steward.stop()
      }
      return times
    },
    args,
  )

export function launch(): Promise<Browser> {
  const executablePath = findBrowser()
  return chromium.launch({
    ...(executablePath === null ? {} : { executablePath }),
    args: [
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  })
}

export async function signedIn(browser: Browser, url: string, cookie: string) {
  const context = await browser.newContext({ locale: 'en-GB', viewport: { width: 1440, height: 900 } })
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, url }])
  return context.newPage()
}
