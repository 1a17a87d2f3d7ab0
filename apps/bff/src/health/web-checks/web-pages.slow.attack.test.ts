import { createServer } from 'node:http'
import { afterAll, expect, test } from 'vitest'
import { cluster, openWorld, params, pressKey } from '../../changes/runs/testing/world.ts'
import { listenOnFreePort } from '../../testing/listen.ts'
import { guestsOf, passTime, type TestBrowser } from '../../testing/steward.ts'
import { testBoardId, testTile } from '../../boards/testing/helpers.ts'

let status = 200
const requested = new Set<string | undefined>()
const service = createServer((request, reply) => {
  requested.add(request.url)
  reply.writeHead(status).end()
})
const origin = `http://127.0.0.1:${await listenOnFreePort(service)}`
const world = await openWorld('healthy')
afterAll(async () => {
  await world.end()
  service.close()
})

await world.simulator.ask('/world', {
  access: {
    users: [{ userid: 'kim@pve', password: 'steward-demo' }],
    acl: [{ path: '/vms', ugid: 'kim@pve', roleid: 'PVEVMAdmin' }],
  },
})
const kim = world.steward.browser()
await kim.signIn(cluster, 'kim@pve')

async function stateAfterConfirming(by: TestBrowser, vmid: number, url: string) {
  const { runbook, input, hash } = await world.plan('guest-web-page', { vmid, url }, by)
  await world.settled((await by.call('startRun', { params, body: { runbook, input, hash, key: pressKey() } })).id)
  return stateOf(vmid)
}
async function stateOf(vmid: number) {
  await passTime(world, 60)
  return (await guestsOf(world.root, cluster)).find((guest) => guest.vmid === vmid)?.pageCheck?.state
}
const approval = (vmid: number, url: string) => ({ params: { cluster, vmid: String(vmid) }, body: { url } })
const outages = async () =>
  (await world.root.call('listFindings', { params })).rows
    .filter(({ impact, state }) => impact === 'outage' && state === 'open')
    .map(({ rule }) => rule)
    .toSorted()

test('only an administrator’s own link is checked without approval', async () => {
  expect(await stateAfterConfirming(world.root, 101, 'http://one.home.arpa/')).toBe('up')
  expect(await stateAfterConfirming(kim, 102, 'http://two.home.arpa/')).toBe('needs-approval')
})

test('another private address is only requested once an administrator has approved exactly that link', async () => {
  const url = `${origin}/approved`
  expect(await stateAfterConfirming(world.root, 103, url)).toBe('needs-approval')
  expect((await kim.refusal('approveWebPage', approval(103, url))).status).toBe(403)
  expect((await world.root.refusal('approveWebPage', approval(103, `${origin}/other`))).status).toBe(404)
  expect([...requested]).toEqual([])
  await world.root.call('approveWebPage', approval(103, url))
  expect(await stateOf(103)).toBe('up')
  expect(await stateAfterConfirming(kim, 103, `${origin}/changed`)).toBe('needs-approval')
  expect([...requested]).toEqual(['/approved'])
})

test('outages of a page and of a tile are noticed with no board open, and outlast a restart', async () => {
  await world.simulator.event('guest-service-crash', { vmid: 101 })
  const tiles = [testTile('a', 'Printer', '', { watches: [{ cluster: '', kind: 'url', id: origin, isOpened: true }] })]
  const body = { name: 'Home', locale: 'en' as const, notices: [], tiles, version: 0 }
  status = 503
  await world.root.call('saveBoard', { params: { board: testBoardId }, body })
  for (const seconds of [60, 60, 60]) await passTime(world, seconds)
  expect(await outages()).toEqual(['board-page-down', 'guest-page-down'])
  await world.restart(world.steward.clock)
  await world.root.signIn(cluster)
  await passTime(world, 1)
  expect(await outages()).toEqual(['board-page-down', 'guest-page-down'])

  status = 200
  const run = await world.run('guest-power', { vmid: 101, action: 'reboot', awaitPage: true })
  expect(run.steps.at(-1)).toMatchObject({ id: 'web-page', state: 'done' })
  await passTime(world, 30)
  expect(await outages()).toEqual([])
})

test('a guest with a web page that stops by itself is an outage, although it does not start at boot', async () => {
  await world.simulator.event('guest-set', { vmid: 105, config: { onboot: 0 } })
  await stateAfterConfirming(world.root, 105, 'http://five.home.arpa/')
  await world.simulator.event('guest-set', { vmid: 105, state: 'stopped' })
  for (const seconds of [60, 130]) await passTime(world, seconds)
  expect(await outages()).toEqual(['guest-down-unexpectedly'])
})
