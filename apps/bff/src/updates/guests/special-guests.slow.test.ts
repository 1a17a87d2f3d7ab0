import os from 'node:os'
import { afterEach, expect, test, vi } from 'vitest'
import { callAsRoot, eventually, guestsOf, passTime } from '../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import {
  bound,
  breaking,
  container,
  dns,
  ended,
  harmless,
  openLab,
  setSystem,
  turnOn,
  update,
  vm,
} from './testing/lab.ts'

let world: RunWorld
afterEach(async () => {
  vi.restoreAllMocks()
  await world.end()
})

test('a guest that HA manages is stopped and started through HA for its rollback', async () => {
  world = await openWorld('home-lab')
  const vmid = 103
  await callAsRoot(world.simulator, { method: 'POST', path: '/cluster/ha/resources', args: { sid: `vm:${vmid}` } })
  await passTime(world, 120)
  await setSystem(world, vmid, { services: [{ name: 'nginx', port: 80 }], packages: [breaking] })
  await turnOn(world, [vmid])
  const { state, steps } = await update(world, vmid)
  const writes = steps.filter((step) => step.state === 'done' && step.act.kind !== 'look')
  expect([state, writes.map(({ id }) => id)]).toEqual([
    'undone',
    ['take', 'install', 'restart', 'stop', 'rollback', 'start'],
  ])
  expect(writes.flatMap(({ problem }) => problem ?? [])).toEqual([])
})

test('Steward’s own guest comes last, and is neither rebooted nor rolled back', async () => {
  const mac = 'bc:24:11:5e:1f:01'
  const card = { mac, internal: false, address: '192.0.2.9', netmask: '255.255.255.0', cidr: null }
  vi.spyOn(os, 'networkInterfaces').mockReturnValue({ eth0: [{ ...card, family: 'IPv4' }] })
  world = await openLab({ ssh: false })
  await world.simulator.event('guest-set', { vmid: vm, config: { net0: `virtio=${mac.toUpperCase()},bridge=vmbr0` } })
  await eventually(async () => {
    await passTime(world, 60)
    return (await guestsOf(world.root, cluster)).some(({ runsSteward }) => runsSteward)
  }, 'Steward to find its guest')
  await setSystem(world, vm, { packages: [breaking, { ...harmless, needsReboot: true }] })
  await turnOn(world, [vm])
  await turnOn(world, [dns], { isCritical: true })
  const { runs } = await ended(world, (await world.start('guests-update', { vmids: [vm, dns] })).id)
  expect(runs.map(({ subject, state }) => [Number(subject.id), state])).toEqual([
    [dns, 'succeeded'],
    [vm, 'partly'],
  ])
  const { steps } = await world.read(runs[1]?.id ?? 0)
  expect(steps.filter(({ id }) => /reboot|restart|rollback/.test(id))).toEqual([])
})

test('the plan for several guests says which are rolled back, and which get a backup', async () => {
  world = await openLab()
  await turnOn(world, [vm, container])
  await turnOn(world, [bound], { backupStorage: 'local' })
  await turnOn(world, [dns], { rollBack: false })
  const { checks } = await world.plan('guests-update', { vmids: [vm, container, bound, dns] })
  const namesIn = (id: string) => checks.find((check) => check.id === id)?.says.params?.['names']
  expect([namesIn('recovery'), namesIn('save')]).toEqual(['web, wiki', 'media'])
})

test('a node cannot be rebooted while one of its guests is being updated', async () => {
  world = await openLab({ ssh: false })
  await turnOn(world, [vm])
  const reboot = () => world.plan('node-power', { node: 'pve', command: 'reboot' })
  const { id } = await world.start('guest-update', { vmid: vm })
  expect((await reboot()).busyWith).toBe(id)
  await ended(world, id)
  expect((await reboot()).busyWith).toBeNull()
})
