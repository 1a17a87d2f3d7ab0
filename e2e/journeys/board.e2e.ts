import { parse } from 'yaml'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, skippingTime, test } from '../world.ts'

test(
  'a tablet is paired by its code, shows a service that fails, and starts it by PIN',
  { tag: '@main' },
  async ({ page, signIn, browser, simulator }) => {
    await signIn(page)
    const home = new URL(page.url()).origin
    await page.getByRole('link', { name: 'Boards' }).click()
    // The board starts with all guests running.
    await expect(page.getByRole('heading', { name: 'Everything works' })).toBeVisible()
    // Reorders by keyboard: the space bar picks a tile up and drops it.
    const names = page.getByLabel('Name for the household')
    const second = await names.nth(1).inputValue()
    await page.getByRole('button', { name: `Move ${second}` }).focus()
    await page.keyboard.press('Space')
    await expect(page.getByText(new RegExp(`^${second} .* position 2`))).toBeAttached()
    // dnd-kit adds its listener for the arrow keys in a timer, and a browser handles input before timers.
    await page.evaluate(() => new Promise((resolve) => setTimeout(resolve)))
    await page.keyboard.press('ArrowUp')
    await expect(page.getByText(new RegExp(`^${second} .* position 1`))).toBeAttached()
    await page.keyboard.press('Space')
    await expect(names.first()).toHaveValue(second)
    expect(await accessibilityViolations(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)
    await page.getByLabel('Name for the household').first().fill('Films')
    await page.getByRole('button', { name: 'Edit Films' }).click()
    await page.getByLabel('start it', { exact: true }).check()
    await page.getByLabel('PIN for actions').fill('2468')

    const tablet = await browser.newPage({
      viewport: { width: 1280, height: 800 },
      baseURL: home,
      serviceWorkers: 'allow',
    })
    await tablet.clock.install()
    await tablet.goto('/board')
    await expect(tablet.getByRole('heading', { name: 'Connect this screen' })).toBeVisible()
    const code = await tablet.getByText(/^[A-Z0-9]{3} [A-Z0-9]{3}$/).textContent()
    // A wrong code loses no input, and does not create a second board.
    await page.getByLabel('Code on the device').fill('AAA AAA')
    await page.getByRole('button', { name: 'Create board and pair' }).click()
    await expect(page.getByRole('alert')).toBeVisible()
    await page.getByLabel('Code on the device').fill(code ?? '')
    await page.getByRole('button', { name: 'Create board and pair' }).click()
    await expect(page.getByText('API token ready')).toBeVisible()
    await page.getByLabel('Address of that page').fill('http://homepage.lan:3000/')
    await page.getByRole('button', { name: 'Create address' }).click()
    const widget = await page.getByRole('group', { name: 'Widget for homepage' }).textContent()
    expect(await asHomepageShowsIt(widget ?? '')).toEqual([expect.any(Number), '–', '–'])
    await expect(page.getByRole('table', { name: 'Devices' })).toContainText('Kitchen tablet')
    await skippingTime(expect(tablet.getByRole('heading', { name: 'Everything works' })).toBeVisible(), tablet)
    const films = tablet.getByRole('listitem').filter({ hasText: 'Films' })
    await expect(films).toContainText('Works')

    const { guests } = await simulator.ask<{ guests: { vmid: number; state: string }[] }>('/world')
    const first = guests.filter(({ state }) => state === 'running').map(({ vmid }) => vmid)
    for (const vmid of first) await simulator.event('guest-power-off-inside', { vmid })
    await skippingTime(expect(films).toContainText('Does not work', { timeout: 60_000 }), tablet)
    const row = page.getByRole('region', { name: 'Tiles' }).getByRole('listitem').first()
    await expect(row).toContainText(/\(\d+\).*Does not work.*Stopped unexpectedly/)

    await films.getByRole('button').click()
    await tablet.keyboard.press('Shift+Tab')
    await expect(tablet.getByRole('button', { name: 'Close' })).toBeFocused()
    await tablet.keyboard.press('Escape')
    await expect(films.getByRole('button')).toBeFocused()
    await films.getByRole('button').click()
    await tablet.getByRole('button', { name: 'Start' }).click()
    expect(await accessibilityViolations(tablet)).toEqual([])
    for (const digit of '2469') await tablet.getByRole('button', { name: digit, exact: true }).click()
    await tablet.getByRole('button', { name: 'OK' }).click()
    await expect(tablet.getByText('Wrong PIN, 4 tries left')).toBeVisible()
    await tablet.getByLabel('PIN').fill('2468')
    await tablet.keyboard.press('Enter')
    await expect(films).toContainText('Starting, about a minute')
    await skippingTime(expect(films).toContainText('Works', { timeout: 60_000 }), tablet)

    // After a power cut, the tablet is back before Steward. It knows its tiles, but not their states.
    const worker = () =>
      tablet.evaluate(async () => (await navigator.serviceWorker.getRegistration('/board'))?.active?.state)
    await expect.poll(worker).toBe('activated')
    await tablet.context().setOffline(true)
    await tablet.reload()
    await expect(tablet.getByRole('heading', { name: 'No connection' })).toBeVisible()
    await expect(films).toContainText('Cannot tell')
    await tablet.context().setOffline(false)
    await skippingTime(expect(films).toContainText('Works'), tablet)

    await page.getByRole('button', { name: 'Remove device Kitchen tablet' }).click()
    await skippingTime(expect(tablet.getByText('This screen was removed in Steward, or')).toBeVisible(), tablet)
    await tablet.close()
  },
)

type CustomApi = {
  widget: {
    url: string
    headers: Record<string, string>
    mappings: { field: string; remap?: { value: string; to: string }[] }[]
  }
}

/**
 * Imitates the `customapi` widget of homepage, as documented: a field is looked up in the response, and then remapped.
 */
async function asHomepageShowsIt(text: string) {
  const { widget }: CustomApi = parse(text)
  const answer: Record<string, string | number> = await (await fetch(widget.url, { headers: widget.headers })).json()
  return widget.mappings.map(({ field, remap }) => {
    const value = answer[field]
    return remap?.find((entry) => entry.value === value)?.to ?? value
  })
}
