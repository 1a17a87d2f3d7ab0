import { afterEach, expect, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../../../testing/steward.ts'
import type { WorldDump } from '../testing/harness-rig.ts'
import { cluster, openWorldOf, type RunWorld } from '../testing/world.ts'
import { thin } from './safety/testing.ts'

let world: RunWorld
afterEach(() => world.end())

const container = { vmid: 101, type: 'lxc', name: 'web', node: 'pve1', run: 'stopped' }
const guestsNow = async () => (await world.simulator.ask<WorldDump>('/world')).guests

/** Does it behind Steward's back, and faster than it polls. */
async function replace(vmid: number, successor: object): Promise<void> {
  await callAsRoot(world.simulator, { method: 'DELETE', path: `/nodes/pve1/lxc/${vmid}` })
  await world.simulator.advance(20)
  await world.simulator.event('guest-add', { guest: { ...container, vmid, ...successor } })
}

test.each(['9.3', '9.2'])('on PVE %s, an undo leaves a new guest with the same VMID and name alone', async (pve) => {
  world = await openWorldOf({ nodes: [{ name: 'pve1' }], storages: [thin], guests: [container] }, { pve })
  const { id, may } = await world.run('guest-config', { vmid: 101, onboot: true })
  expect(may.undo).toBe(true)
  await replace(101, { config: { onboot: 1, net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:AA:AA:AA' } })
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'undo' } })
  const refused = await eventually(async () => (await world.read(id)).problem, 'the refusal')
  expect(refused).toMatchObject({ key: 'engine.guest-replaced' })
  expect(Number((await guestsNow())[0]?.config['onboot'])).toBe(1)
})

test('old results neither list a new guest nor offer anything for it', async () => {
  world = await openWorldOf({ nodes: [{ name: 'pve1' }], storages: [thin], guests: [container] })
  const clone = await world.run('guest-clone', {
    vmid: 101,
    name: 'copy',
    newid: 116,
    copy: 'full',
    storage: null,
    keepHostKeys: true,
  })
  const edit = await world.run('guest-config', { vmid: 116, onboot: true })
  await replace(116, { name: 'payroll' })
  await passTime(world, 15)
  expect(await world.read(clone.id)).toMatchObject({ result: { created: [{ state: 'removed' }] }, next: [] })
  expect(await world.read(edit.id)).toMatchObject({
    isGuestReplaced: true,
    may: { undo: false },
    result: { changed: [] },
  })
})
