import type { Locator } from '@playwright/test'
import { desktop, fitsViewportWidth, violationsAtBothWidths } from '../page-checks.ts'
import { expect, phone, test } from '../world.ts'

type Point = { time: number; diskread?: number; diskwrite?: number }

const widthOf = async (part: Locator) => (await part.boundingBox())?.width ?? 0

test.use({ ...phone, speed: 1 })

test('two presses name the guest that kept the disks busy at 03:00, with its rate', async ({
  page,
  signIn,
  timezoneId,
}) => {
  await signIn(page)
  await page.getByRole('main').getByRole('link', { name: 'birch', exact: true }).first().tap()
  const chart = page.getByRole('application', { name: /^Disk I\/O of guests/ })
  await expect(chart.locator('canvas')).toBeVisible()

  const reply = await page.request.get('/api/clusters/home-lab/pve/nodes/birch/lxc/104/rrddata?timeframe=day')
  const points: Point[] = (await reply.json()).data
  const rateOf = ({ diskread = 0, diskwrite = 0 }: Point) => (diskread + diskwrite) / 2 ** 20
  // Shortly after 03:00, the peak is at both ends of the day. This is the middle of its longer part.
  const peak = [...points.keys()].filter((index) => rateOf(points[index] ?? { time: 0 }) > 85)
  const halves = [peak.filter((index) => index < 60), peak.filter((index) => index >= 60)]
  const [longer = []] = halves.toSorted((a, b) => b.length - a.length)
  const atPeak = async () => {
    const width = await widthOf(chart)
    return { position: { x: ((longer[longer.length >> 1] ?? 0) / points.length) * width, y: 40 } }
  }
  await chart.tap(await atPeak())

  const busiest = page.getByRole('list', { name: 'Disk I/O of guests, by guest' }).getByRole('listitem').first()
  await expect(page).toHaveURL(/at=\d+/)
  const at = Number(new URL(page.url()).searchParams.get('at'))
  const timeIn = (timeZone?: string) =>
    new Date(at * 1000).toLocaleTimeString('en-GB', { timeStyle: 'short', timeZone })
  // The simulator has the machine's time zone, and the browser has another.
  expect(timeIn()).toMatch(/^0(2:5|3:[0-3])/)
  await expect(page.getByRole('heading', { name: `day at ${timeIn(timezoneId)}` })).toBeVisible()
  await expect(busiest).toHaveText(/^paperless [\d.]+MiB\/s$/)
  await expect(page.getByText('paperless the most disk I/O')).toBeVisible()
  const rates = points.filter((point) => point.time >= at && point.time < at + 300).map(rateOf)
  const shown = Number(/[\d.]+/.exec(await busiest.innerText())?.[0])
  expect(shown).toBeGreaterThan(Math.min(...rates) - 1)
  expect(shown).toBeLessThan(Math.max(...rates) + 1)
  expect(await fitsViewportWidth(page)).toBe(true)
  expect(await violationsAtBothWidths(page)).toEqual([])

  await page.mouse.move(0, 0)
  await page.reload()
  await expect(busiest).toContainText('paperless')
  const isEarly = longer === halves[0]
  await chart.press(isEarly ? 'ArrowRight' : 'ArrowLeft')
  await expect(page).toHaveURL(new RegExp(`at=${at + (isEarly ? 300 : -300)}`))
  await page.getByRole('button', { name: 'Back to now' }).tap()
  await expect(page.getByRole('heading', { name: 'Now', exact: true })).toBeVisible()

  await page.setViewportSize(desktop)
  // The chart resizes a moment after the window.
  await expect.poll(async () => (await widthOf(chart.locator('canvas'))) - (await widthOf(chart))).toBeCloseTo(0, -1)
  await chart.click(await atPeak())
  await expect(busiest).toHaveText(/^paperless [\d.]+MiB\/s$/)
  expect(await fitsViewportWidth(page)).toBe(true)
})
