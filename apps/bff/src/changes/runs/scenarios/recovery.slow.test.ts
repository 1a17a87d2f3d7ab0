import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy')
})
afterAll(() => world.end())

test('a document that changes guests offers a save point of those that differ', async () => {
  const guests = { 101: { onboot: false }, 103: { onboot: false }, 105: {} }
  expect((await world.plan('guests-wanted', { guests })).saves).toEqual([101, 103])
  expect((await world.plan('guest-power', { vmid: 101, action: 'reboot' })).saves).toBeUndefined()
})

test('a change of corosync.conf offers the former links and votes once it is written', async () => {
  const { input } = await world.plan('corosync-edit', { members: membersWith(2) })
  const { id } = await world.start('corosync-edit', input, { confirm: 'corosync.conf' })
  await eventually(async () => (await world.read(id)).pausedFor === 'person', 'the manual step')
  expect((await world.read(id)).next).toEqual([])
  const nodes = membersWith(2).map(
    ({ name, votes, links }) =>
      `  node {\n    name: ${name}\n    quorum_votes: ${votes}\n    ring0_addr: ${links[0]}\n    ring1_addr: ${links[1]}\n  }\n`,
  )
  const text = `nodelist {\n${nodes.join('')}}\n\ntotem {\n  config_version: 4\n}\n`
  await world.simulator.event('corosync-write', { text })
  const { state, next } = await world.settled(id)
  expect(state).toBe('succeeded')
  expect(next).toMatchObject([{ runbook: 'corosync-edit', input: { members: membersWith(1) } }])
  const back = await world.plan('corosync-edit', next[0]?.input)
  expect(back.steps[0]?.change).toContainEqual({ what: 'config_version', from: '4', to: '5' })
})

const membersWith = (votesOfFirst: number) =>
  ['ash', 'beech', 'chestnut'].map((name, at) => ({
    name,
    votes: at === 0 ? votesOfFirst : 1,
    links: { 0: `192.168.1.1${at + 1}`, 1: `10.10.10.1${at + 1}` },
  }))

test('a start that fails makes Steward read the settings, and is not taken for their cause', async () => {
  const versions = async () =>
    world.root.call('readVersions', { params: { cluster, kind: 'guest' }, query: { id: '103' } })
  await world.run('guest-power', { vmid: 103, action: 'stop' }, { confirm: '103' })
  const { settings } = await eventually(() => {
    world.steward.clock.jump(10)
    return versions()
  }, 'the first version')
  const net0 = (settings['net0'] ?? '').replace('vmbr0', 'vmbr9')
  await callAsRoot(world.simulator, { method: 'PUT', path: '/nodes/beech/qemu/103/config', args: { net0 } })
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/beech/qemu/103/status/start', args: {} })
  let waitedSec = 0
  const version = await eventually(async () => {
    world.steward.clock.jump(2)
    waitedSec += 2
    return (await versions())?.versions[0]
  }, 'the change to be found')
  expect(version).toMatchObject({ by: null, changes: [{ key: 'net0', to: net0 }] })
  // The next regular reading is a quarter of an hour later.
  expect(waitedSec).toBeLessThan(600)
})

test('a problem that is fixed in PVE goes away within minutes while a page is open', async () => {
  const set = (disable: string) =>
    callAsRoot(world.simulator, { method: 'PUT', path: '/storage/nas', args: { disable } })
  const url = await world.steward.app.listen({ host: '127.0.0.1', port: 0 })
  const page = await fetch(`${url}/api/clusters/${cluster}/live`, { headers: { cookie: world.root.cookie() } })
  let waitedSec = 0
  const until = (isOpen: boolean) =>
    eventually(async () => {
      world.steward.clock.jump(5)
      await world.simulator.advance(5)
      waitedSec += 5
      const { rows } = await world.root.call('listFindings', { params: { cluster } })
      return rows.some(({ rule, state }) => rule === 'storage-disabled-in-use' && state === 'open') === isOpen
    }, 'the problem')
  await set('1')
  await until(true)
  await set('0')
  waitedSec = 0
  await until(false)
  await page.body?.cancel()
  // The next regular reading is ten minutes after the last one.
  expect(waitedSec).toBeLessThan(300)
})
