import { routes } from '@steward/contracts'
import type { RawCall } from '@steward/pve-client'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually, guestsOf, type TestBrowser } from '../steward.ts'
import { queryFor } from '../every-operation.ts'

const vmid = 204
const guestPath = `/nodes/attic/qemu/${vmid}`
/** Everything that only the former guest has contains this word or address. */
const former = /payroll|10\.9\.8\.7/i

let world: RunWorld
const pve = (call: RawCall) => callAsRoot(world.simulator, call)
async function runTask(call: RawCall) {
  await pve(call)
  await world.simulator.advance(15)
}
const create = (args: Record<string, string>) =>
  runTask({ method: 'POST', path: '/nodes/attic/qemu', args: { vmid, net0: 'virtio,bridge=vmbr0', ...args } })
const until = <Found>(what: string, check: () => Promise<Found | null | undefined | false>) =>
  eventually(() => {
    world.steward.clock.jump(3)
    return check()
  }, what)
const aboutGuest = { params: { cluster, kind: 'guest' }, query: { id: String(vmid) } } as const
const pastOf = (browser: TestBrowser) =>
  browser.call('readHistory', { ...aboutGuest, query: { ...aboutGuest.query, days: 7 } })

/** The replies of all reading routes, and the start of the live stream. */
async function readEverything(browser: TestBrowser): Promise<Map<string, string>> {
  const replies = new Map<string, string>()
  const given = { id: vmid, vmid, days: 7, guide: 'ask-why-stuck', of: 'me' }
  const reads = Object.entries(routes).flatMap(([name, { method, path }]) =>
    method === 'GET' && name !== 'live' ? { path, query: queryFor(name, given) } : [],
  )
  for (const { path, query } of [...reads, { path: '/api/clusters/:cluster/metrics', query: '' }])
    for (const run of path.includes(':run') ? [1, 2, 3, 4, 5] : [0]) {
      const values: Record<string, string | number> = { cluster, vmid, run, kind: 'guest', node: 'attic' }
      const url = path.replaceAll(/:(\w+)/g, (_, name: string) => String(values[name] ?? 'none'))
      replies.set(url, (await browser.get(`${url}?${query}`)).text)
    }
  const body = { runbook: 'guest-power', input: { vmid, action: 'start' } }
  replies.set('plan', await browser.call('planRun', { params, body }).then(JSON.stringify, String))
  return replies
}
const leaksTo = async (browser: TestBrowser) =>
  [...(await readEverything(browser))].flatMap(([url, text]) =>
    former.test(text) ? [url.split('/').slice(4).join('/')] : [],
  )

beforeEach(async () => {
  world = await openWorld('single-node')
  await pve({ method: 'POST', path: '/pools', args: { poolid: 'kids' } })
  await pve({ method: 'POST', path: '/access/users', args: { userid: 'kid@pve', password: 'steward-demo' } })
  await pve({ method: 'PUT', path: '/access/acl', args: { path: '/pool/kids', users: 'kid@pve', roles: 'PVEVMAdmin' } })
  await create({
    name: 'payroll',
    description: 'payroll notes',
    ipconfig0: 'ip=10.9.8.7/24',
    cpu: 'kvm64',
    scsi0: 'local-lvm:1,cache=unsafe',
  })
  await until('its versions', () => world.root.call('readVersions', aboutGuest))
  await until('its history', () => pastOf(world.root))
  const changed = await world.run('guest-notes', { vmid, notes: 'payroll password', before: 'payroll notes' })
  expect(changed.state).toBe('succeeded')
  const finding = await until('a problem of it', async () =>
    (await world.root.call('listFindings', { params })).rows.find(({ subject }) => subject.id.startsWith(String(vmid))),
  )
  await world.root.call('markFinding', { params, body: { id: finding.id, reason: 'payroll needs it' } })
  // The search finds the former guest where it is stored.
  expect(await leaksTo(world.root)).toEqual(
    expect.arrayContaining(['runs', 'runs/1', 'versions', 'versions/guest', 'past/guest', 'findings', 'metrics']),
  )
})
afterEach(() => world.end())

async function replaceGuest() {
  await runTask({ method: 'DELETE', path: guestPath })
  await create({ name: 'minecraft', pool: 'kids' })
}

async function expectNothingOfTheFormerGuest() {
  const kid = world.steward.browser()
  await kid.signIn(cluster, 'kid@pve')
  const url = await world.steward.app.listen({ host: '127.0.0.1', port: 0 })
  const stream = await fetch(`${url}/api/clusters/${cluster}/live`, { headers: { cookie: kid.cookie() } })
  let heard = ''
  const listening = (async () => {
    for await (const chunk of stream.body ?? []) heard += Buffer.from(chunk).toString()
  })().catch(() => undefined)
  await until('the new guest', async () => {
    expect(await leaksTo(kid)).toEqual([])
    world.steward.clock.jump(10)
    return (await guestsOf(kid, cluster)).some(({ name }) => name === 'minecraft')
  })
  expect(await leaksTo(kid)).toEqual([])
  expect(await until('its own history', () => pastOf(kid))).toMatchObject({ name: 'minecraft' })
  expect(await until('its own versions', () => kid.call('readVersions', aboutGuest))).toMatchObject({ versions: [] })

  const { id } = await world.run('guest-notes', { vmid, notes: 'survival mode', before: '' })
  expect((await kid.call('listRuns', { params })).map((run) => run.id)).toEqual([id])
  expect(await leaksTo(kid)).toEqual([])
  expect(await leaksTo(world.root)).toContain('runs/1')
  await kid.call('signOut')
  await listening
  expect(heard).toContain('hello')
  expect(heard).not.toMatch(former)
}

test('a user who gets the VMID of a guest that was replaced outside Steward sees nothing of it', async () => {
  await replaceGuest()
  await expectNothingOfTheFormerGuest()
})

test('the same if the guest was replaced while Steward was off', async () => {
  const { clock } = world.steward
  await world.steward.end(true)
  await replaceGuest()
  clock.jump(60)
  await world.restart(clock)
  await world.root.signIn(cluster)
  await expectNothingOfTheFormerGuest()
})
