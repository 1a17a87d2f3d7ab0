import type { GuestRow } from '@steward/contracts'
import { type APIRequestContext, type Page } from '@playwright/test'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'
import { launchBrowser, openSignedInContext } from './web.ts'

const board = 'board00000000000'
const headers = { 'x-steward': 'used' }

/** Measures the time from page load until a board tile shows its service's state, on a five-year-old tablet. */
export const boardTileBenchmark: Benchmark = {
  figures: ['board.first-tile-ms'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const steward = await startSteward(simulator)
      const browser = await launchBrowser()
      const times: number[] = []
      try {
        const admin = await openSignedInContext(browser, steward.url, await steward.cookie())
        const { request } = admin.context()
        await saveBoard(request, steward.url)
        const tablet = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-GB' })
        await pair(tablet, request, steward.url)
        const devtools = await tablet.context().newCDPSession(tablet)
        await devtools.send('Emulation.setCPUThrottlingRate', { rate: 6 })
        for (let round = 0; round < 8; round += 1) {
          await tablet.goto(`${steward.url}/board`, { waitUntil: 'commit' })
          const shown = await tablet.evaluate<number>(firstTile)
          // The first visits only warm the caches, which are always warm on a wall tablet.
          if (round > 1) times.push(shown)
          await tablet.waitForTimeout(500)
        }
      } finally {
        await browser.close()
        await steward.stop()
      }
      return [resultWithMaximum('board.first-tile-ms', median(times), 1000, 'ms')]
    }),
}

/** Waits for a tile with a live state. Until then, a tile cached from the last visit shows its state as unknown. */
const firstTile = `new Promise((done) => {
  const look = () =>
    /Works/.test(document.querySelector('li')?.textContent ?? '') ? done(performance.now()) : requestAnimationFrame(look)
  look()
})`

/** Saves a board with as many tiles as fit without scrolling. */
async function saveBoard(request: APIRequestContext, url: string) {
  const reply = await request.get(`${url}/api/clusters/cluster/guests`)
  const { rows }: { rows: GuestRow[] } = await reply.json()
  const tiles = rows
    .filter(({ state, template }) => state === 'running' && !template)
    .slice(0, 12)
    .map(({ id, name }, place) => ({
      id: `tile${place.toString().padStart(12, '0')}`,
      name: name ?? id,
      picture: 'film',
      photo: null,
      watches: [{ cluster: 'cluster', kind: 'guest', id }],
      help: '',
      isCaredFor: false,
      actions: [],
    }))
  const data = { name: 'Home', locale: 'en', notices: [], tiles, version: 0 }
  const saved = await request.put(`${url}/api/boards/${board}`, { headers, data })
  if (!saved.ok()) throw new Error(await saved.text())
}

async function pair(tablet: Page, request: APIRequestContext, url: string) {
  await tablet.goto(`${url}/board`)
  const code = await tablet.getByText(/^[A-Z0-9]{3} [A-Z0-9]{3}$/).textContent()
  const data = { code, name: 'Kitchen', board }
  const approved = await request.post(`${url}/api/board-devices`, { headers, data })
  if (!approved.ok()) throw new Error(await approved.text())
  await tablet.getByRole('listitem').first().waitFor()
}
