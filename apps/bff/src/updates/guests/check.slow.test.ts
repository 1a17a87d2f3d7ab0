import { afterEach, expect, test } from 'vitest'
import { callAsRoot, passTime } from '../../testing/steward.ts'
import { params, type RunWorld } from '../../changes/runs/testing/world.ts'
import {
  check,
  container,
  detailsOf,
  dns,
  harmless,
  openLab,
  setSystem,
  skipDays,
  turnOn,
  updateProblems,
  vm,
} from './testing/lab.ts'

let world: RunWorld
afterEach(() => world.end())

const obstacleOf = async (vmid: number) => (await detailsOf(world, vmid)).obstacle?.key

test.each(['9.2', '8.4'])('on PVE %s, a VM and a container are counted once their updates are on', async (pve) => {
  world = await openLab({ pve })
  expect(await world.plan('guest-update-check', { vmids: [vm] })).toMatchObject({ blocked: true })
  expect((await world.plan('guest-update', { vmid: vm })).checks).toMatchObject([{ says: { key: 'guest-update.off' } }])
  await turnOn(world, [vm, container])
  await setSystem(world, container, { os: 'alpine' })
  await check(world, vm, container)
  expect((await world.root.call('listGuestUpdates', { params })).guests).toMatchObject([
    { vmid: vm, obstacle: null, count: { system: 'Debian 13', packages: 1, security: ['openssl'] } },
    { vmid: container, obstacle: null, count: { manager: 'apk', packages: 1, security: null } },
    { settings: null, count: null },
    { settings: null, looksCritical: true },
  ])
  const { guestUpdates } = await world.root.call('readSummary', { params, query: {} })
  expect(guestUpdates).toEqual({ packages: 2, security: ['openssl'], unmarked: 1, unchecked: 0, applications: 0 })
})

test('a failed refresh keeps the last count and says why, and a stopped guest stays off', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm, dns])
  await check(world, vm)
  await setSystem(world, vm, { refresh: 'fails', packages: [] })
  await world.simulator.event('guest-set', { vmid: dns, state: 'stopped' })
  await check(world, vm, dns)
  expect(await detailsOf(world, vm)).toMatchObject({
    obstacle: { key: 'guest-update.count-refresh' },
    count: { packages: 1 },
  })
  expect(await obstacleOf(dns)).toBe('guest-update.not-running')
  await setSystem(world, vm, { refresh: 'works', os: 'home-assistant' })
  await check(world, vm)
  expect(await detailsOf(world, vm)).toMatchObject({ isSupported: false, obstacle: { key: 'guest-update.appliance' } })
})

test('Windows is recognised by its agent, whatever the configuration says', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm])
  await setSystem(world, vm, { os: 'windows' })
  await check(world, vm)
  expect(await detailsOf(world, vm)).toMatchObject({ isSupported: false, count: null })
})

test('a container needs SSH access, and root’s consent on its node', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [container])
  await check(world, container)
  expect(await obstacleOf(container)).toBe('guest-update.no-ssh')
  await world.end()
  world = await openLab()
  await turnOn(world, [container])
  await world.simulator.event('guest-updates-enable', { on: false })
  await check(world, container)
  expect(await obstacleOf(container)).toBe('guest-update.not-enabled')
})

test('security fixes are a problem after two weeks, until they are gone', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm])
  await check(world, vm)
  await skipDays(world, 13)
  await setSystem(world, vm, { packages: [{ ...harmless, to: '3.2' }] })
  await check(world, vm)
  expect(await updateProblems(world)).toEqual([])
  await skipDays(world, 2)
  expect(await updateProblems(world)).toMatchObject([{ rule: 'guest-security-fixes-waiting', params: { count: 1 } }])
  await setSystem(world, vm, { packages: [] })
  await check(world, vm)
  expect(await updateProblems(world)).toEqual([])
})

test('a new guest with the same VMID inherits nothing', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm])
  await check(world, vm)
  await world.simulator.event('guest-set', { vmid: vm, state: 'stopped' })
  await callAsRoot(world.simulator, { method: 'DELETE', path: `/nodes/pve/qemu/${vm}`, args: {} })
  await passTime(world, 120)
  await passTime(world, 120)
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/pve/qemu', args: { vmid: vm, name: 'other' } })
  await passTime(world, 120)
  await passTime(world, 120)
  expect(await detailsOf(world, vm)).toMatchObject({ settings: null, count: null, history: [] })
})
