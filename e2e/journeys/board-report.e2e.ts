import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { navigate } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, phone, signInByApi, skippingTime, test } from '../world.ts'

// Notifications never link to a loopback address. The test only uses the path of the link.
test.use({ ...phone, serverEnv: { STEWARD_URL: 'http://steward.test' } })

const soon = { timeout: 90_000 }
const board = 'board00000000000'

test('the household reports that the films stutter, and the owner repairs the cause', async ({
  page,
  browser,
  server,
  simulator,
}) => {
  // Steward measures again only every 20 seconds.
  test.slow()
  const messages: { title: string; click: string }[] = []
  await using ntfy = createServer((request, response) => {
    void text(request).then((body) => {
      messages.push(JSON.parse(body))
      return response.end('{}')
    })
  }).listen(0, '127.0.0.1')
  await once(ntfy, 'listening')
  const send = async (method: string, path: string, data: object) => {
    const response = await page.request.fetch(`/api/${path}`, { method, data, headers: { 'x-steward': '1' } })
    expect(response.ok(), await response.text()).toBe(true)
  }
  await simulator.event('guest-set', { vmid: 110, state: 'running' })
  await simulator.event('guest-faults-set', {
    vmid: 110,
    faults: { episodes: [{ resource: 'disk', demand: 210 * 1024 ** 2, age: 1500 }] },
  })
  await signInByApi(page, simulator)
  await send('PUT', 'notifications/targets/target000000000001', {
    name: 'Phone',
    kind: 'ntfy',
    settings: { server: `http://127.0.0.1:${(ntfy.address() as AddressInfo).port}`, topic: 'home' },
    secrets: {},
    isPrivate: true,
    locale: 'en',
    severity: 'warning',
    route: { clusters: [], areas: ['steward'], tags: [] },
    quiet: null,
    repeatHours: null,
    enabled: true,
  })
  const watches = [{ cluster: 'home-lab', kind: 'guest', id: '103' }]
  const tile = {
    id: 'tile100000000000',
    name: 'Films',
    picture: 'film',
    photo: null,
    watches,
    help: '',
    isCaredFor: false,
    actions: [],
  }
  await send('PUT', `boards/${board}`, { name: 'Home', locale: 'en', notices: [], tiles: [tile], version: 0 })
  const household = await browser.newPage({ ...phone, baseURL: server.url })
  await household.goto('/board')
  const code = await household.getByText(/^[A-Z0-9]{3} [A-Z0-9]{3}$/).textContent()
  await send('POST', 'board-devices', { code: code?.replace(' ', ''), name: 'Living room', board })

  // Right after its start, Steward does not know the neighbours' disks and rates yet.
  const diagnosis = async () => (await page.request.get('/api/clusters/home-lab/guests/103/diagnosis')).json()
  await expect.poll(async () => (await diagnosis()).causes?.[0]?.id, soon).toBe('neighbor-disk-load')

  const films = household.getByRole('listitem').filter({ hasText: 'Films' })
  await films.getByRole('button').click()
  expect(await accessibilityViolations(household)).toEqual([])
  await household.getByRole('button', { name: 'Slow' }).click()
  await expect(films).toContainText(/Reported as slow at .*Message sent/, soon)
  const message = messages.find(({ title }) => title.includes('Living room'))
  expect(message?.title, JSON.stringify(messages)).toContain('reported that Films is slow: disk load from minecraft')
  await expect(films).toContainText('A restart will not help')

  const link = new URL(message?.click ?? '')
  await page.goto('/c/home-lab/findings')
  await page.getByRole('link', { name: /Living room reported/ }).click()
  await expect(page.getByText('Further details')).toBeVisible()
  await expect(page.getByText('You do not have permission')).toBeHidden()
  await navigate(page, link.pathname + link.search)
  await page.getByRole('button', { name: /^Limit / }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /minecraft/ })
    .click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('no longer held back', soon)
  await skippingTime(expect(films).toContainText('Fixed at', soon))
  await household.close()
})
