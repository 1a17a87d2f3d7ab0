import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, phone, test } from '../world.ts'

type Point = { time: number; diskread?: number; diskwrite?: number }

for (const device of [{ viewport: { width: 1440, height: 900 }, hasTouch: false }, phone])
  test.describe(`at ${device.viewport.width} px`, () => {
    // The peak is at 03:00 in the simulator's time zone.
    test.use({ ...device, speed: 1, timezoneId: Intl.DateTimeFormat().resolvedOptions().timeZone })

    test('two presses name the guest that kept the disks busy at 03:00, with its rate', async ({ page, signIn }) => {
      await signIn(page)
      const press = device.hasTouch ? 'tap' : 'click'
      await page.getByRole('main').getByRole('link', { name: 'birch', exact: true }).first()[press]()
      const chart = page.getByRole('application', { name: /^Disk I\/O of guests/ })
      await expect(chart.locator('canvas')).toBeVisible()

      const reply = await page.request.get('/api/clusters/home-lab/pve/nodes/birch/lxc/104/rrddata?timeframe=day')
      const points: Point[] = (await reply.json()).data
      const rateOf = ({ diskread = 0, diskwrite = 0 }: Point) => (diskread + diskwrite) / 2 ** 20
      // Shortly after 03:00, the peak is at both ends of the day. This is the middle of its longer part.
      const peak = [...points.keys()].filter((index) => rateOf(points[index] ?? { time: 0 }) > 85)
      const halves = [peak.filter((index) => index < 60), peak.filter((index) => index >= 60)]
      const [longer = []] = halves.toSorted((a, b) => b.length - a.length)
      const width = (await chart.boundingBox())?.width ?? 0
      await chart[press]({ position: { x: ((longer[longer.length >> 1] ?? 0) / points.length) * width, y: 40 } })

      const time = page.getByRole('heading', { name: /day at 0(2:5|3:[0-3])/ })
      const busiest = page.getByRole('list', { name: 'Disk I/O of guests, by guest' }).getByRole('listitem').first()
      await expect(page).toHaveURL(/at=\d+/)
      await expect(time).toBeVisible()
      await expect(busiest).toHaveText(/^paperless [\d.]+MiB\/s$/)
      await expect(page.getByText('paperless the most disk I/O')).toBeVisible()
      const at = Number(new URL(page.url()).searchParams.get('at'))
      const rates = points.filter((point) => point.time >= at && point.time < at + 300).map(rateOf)
      const shown = Number(/[\d.]+/.exec(await busiest.innerText())?.[0])
      expect(shown).toBeGreaterThan(Math.min(...rates) - 1)
      expect(shown).toBeLessThan(Math.max(...rates) + 1)
      expect(await fitsViewportWidth(page)).toBe(true)
      expect(await accessibilityViolations(page)).toEqual([])

      await page.mouse.move(0, 0)
      await page.reload()
      await expect(busiest).toContainText('paperless')
      const isEarly = longer === halves[0]
      await chart.press(isEarly ? 'ArrowRight' : 'ArrowLeft')
      await expect(page).toHaveURL(new RegExp(`at=${at + (isEarly ? 300 : -300)}`))
      await page.getByRole('button', { name: 'Back to now' })[press]()
      await expect(page.getByRole('heading', { name: 'Now', exact: true })).toBeVisible()
    })
  })

test('a node’s ranking marks a guest that has stopped since', async ({ page, openSignedIn, simulator }) => {
  await openSignedIn(page, '/c/home-lab/nodes/cedar')
  await expect(page.getByLabel(/^Memory.*by guest/i)).toContainText('nextcloud')
  await simulator.event('guest-set', { vmid: 105, state: 'stopped' })
  await expect(page.getByLabel(/^Memory.*by guest/i)).toContainText(/nextcloud.*stopped/, { timeout: 60_000 })
})
