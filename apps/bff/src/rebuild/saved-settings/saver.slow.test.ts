import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually, passTime } from '../../testing/steward.ts'
import { gapsIn } from './read-settings.ts'

const params = { cluster, node: 'attic' }
let world: RunWorld
beforeAll(async () => void (world = await openWorld('single-node', 1)))
afterAll(() => world.end())

const status = () => world.root.call('listSavedSettings', { params })
const saveNow = () => world.root.call('saveNodeSettings', { params })
const content = () => world.root.call('readSavedSettings', { params, query: {} })

test('settings are saved soon after the start, with the reading token and without spare request budget', async () => {
  const at = { node: 'attic', vmid: 100 }
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/nodes/{node}/qemu/{vmid}/firewall/options',
    args: { ...at, enable: 1 },
  })
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/nodes/{node}/qemu/{vmid}/config',
    args: { ...at, vmid: 103, cipassword: 'sesame' },
  })
  const room = vi.spyOn(world.steward.registry.get(cluster), 'room').mockReturnValue(0)
  for (let seconds = 0; seconds < 90; seconds += 15) await passTime(world, 15)
  room.mockRestore()
  const saved = await content()
  expect(saved).toMatchObject({ version: '9.3.1', clusterName: null, unread: [] })
  expect(saved.guests.map(({ vmid, wasRunning }) => `${vmid} ${wasRunning}`).toSorted()).toEqual([
    '100 true',
    '101 true',
    '102 true',
    '103 false',
  ])
  expect(saved.files['/etc/pve/qemu-server/103.conf']).toContain('cipassword: ********\n')
  expect(saved.replies['/nodes/{node}/qemu/{vmid}/firewall/options?node=attic&vmid=100']).toMatchObject({ enable: 1 })
  expect(Object.keys(saved.replies)).toEqual(expect.arrayContaining(['/storage', '/access/users?full=true']))
  expect(Object.keys(saved.outputs)).not.toContain('pvesubscription get')
})

test('a save ends although open pages use up the request budget', async () => {
  const { savedAt } = await status()
  const served = world.steward.registry.get(cluster)
  const room = vi.spyOn(served, 'room').mockReturnValue(0)
  await served.installations.update('attic', { outdatedAt: 1 })
  for (let seconds = 0; seconds < 600; seconds += 7) await passTime(world, 7)
  room.mockRestore()
  expect(served.installations.of('attic')?.savedAt).toBeGreaterThan(savedAt ?? Infinity)
})

test('a reply that cannot be read keeps its earlier value', async () => {
  await world.simulator.event('garbage', { kind: 'not-json', path: '/nodes/attic/dns' })
  await saveNow()
  await world.simulator.event('garbage')
  const key = '/nodes/{node}/dns?node=attic'
  expect(await content()).toMatchObject({ unread: [key], replies: { [key]: { search: 'home.arpa' } } })
})

test('without the report, guests are read one by one, and the rest of it keeps its earlier content', async () => {
  const before = await content()
  const args = { node: 'attic', vmid: 100, description: 'Größe: 50%', tags: 'new' }
  await callAsRoot(world.simulator, { method: 'PUT', path: '/nodes/{node}/qemu/{vmid}/config', args })
  await world.simulator.event('garbage', { kind: 'reset', path: '/nodes/attic/report' })
  expect(await saveNow()).toMatchObject({ failure: null, withoutReport: { lastAt: before.savedAt } })
  const saved = await content()
  expect(saved.outputs).toEqual(before.outputs)
  expect(saved.replies['/nodes/{node}/qemu/{vmid}/firewall/options?node=attic&vmid=100']).toMatchObject({ enable: 1 })

  await world.simulator.event('garbage')
  expect(await saveNow()).toMatchObject({ withoutReport: null })
  const path = '/etc/pve/qemu-server/100.conf'
  expect(saved.files[path]).toContain('tags: new\n')
  expect(saved.files[path]?.split('\n').toSorted()).toEqual((await content()).files[path]?.split('\n').toSorted())
})

test('a report is incomplete without a guest or a file, but not without an output', () => {
  const report = {
    files: { '/etc/hosts': '', '/etc/network/interfaces': '' },
    outputs: {},
    failed: ['lvs', 'cat /etc/fstab'],
  }
  expect(gapsIn(report, [{ kind: 'lxc', vmid: 101 }])).toEqual(['/etc/pve/lxc/101.conf', 'cat /etc/fstab'])
})

test('no report is requested while a storage hangs, and the last copy stays', async () => {
  const { copies } = await status()
  await world.simulator.event('storage-hang', { node: 'attic', storage: 'local' })
  const isStalled = async () => (await world.root.call('listNodes', { params: { cluster } })).rows[0]?.stalledSince
  await eventually(() => passTime(world, 20).then(isStalled), 'the stall', { withinSec: 1 })
  expect(await saveNow()).toMatchObject({ copies, failure: { reason: 'storage-hangs' } })
})

test('a save that has failed is repeated within minutes', async () => {
  await world.steward.registry.get(cluster).installations.update('attic', { outdatedAt: 1 })
  await world.simulator.event('storage-recover', { node: 'attic', storage: 'local' })
  for (let seconds = 0; seconds < 600; seconds += 15) await passTime(world, 15)
  expect(await status()).toMatchObject({ failure: null })
})
