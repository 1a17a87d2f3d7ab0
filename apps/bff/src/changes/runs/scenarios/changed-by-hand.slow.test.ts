import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

/** Steward's clock does not move between the steps, so the sweep of all configurations provides nothing here. */
let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const volid = 'nas:iso/debian-13.1.0-amd64-netinst.iso'
const usersOf = async () =>
  (await world.plan('storage-file-delete', { node: 'alder', volid })).checks.find(({ id }) => id === 'users')?.says

test('the address of a new clone is taken at once', async () => {
  const input = { vmid: 900, name: 'one', keys: [key], ip: '192.168.1.172/24', start: false }
  const { checks } = await world.plan('guest-clones', input)
  expect(checks).toContainEqual(expect.objectContaining({ id: 'address', level: 'ok' }))
  expect((await world.run('guest-clones', input)).state).toBe('succeeded')
  const again = await world.plan('guest-clones', { ...input, name: 'two' })
  expect(again.checks).toContainEqual(expect.objectContaining({ id: 'address', level: 'block' }))
})

test('a disc that was just put into a drive is in use, and free once it is removed', async () => {
  expect(await usersOf()).toBeUndefined()
  const drive = (ide2: string | null) => world.simulator.event('guest-set', { vmid: 101, config: { ide2 } })
  await drive(`${volid},media=cdrom`)
  world.steward.clock.jump(3)
  expect(await usersOf()).toMatchObject({ params: { vmids: '101' } })
  await drive('none,media=cdrom')
  world.steward.clock.jump(3)
  expect(await usersOf()).toBeUndefined()
})

test('a disc in the drive of a template is in use', async () => {
  await world.simulator.event('guest-set', { vmid: 900, config: { ide0: `${volid},media=cdrom` } })
  world.steward.clock.jump(3)
  expect(await usersOf()).toMatchObject({ params: { vmids: '900' } })
})

test('the undo of a download does not remove a disc that is in a drive', async () => {
  const url = 'https://downloads.example.org/rescue.iso'
  const { id, state } = await world.run('storage-download', { node: 'alder', storage: 'nas', content: 'iso', url })
  expect(state).toBe('succeeded')
  const drive = (ide2: string) => world.simulator.event('guest-set', { vmid: 101, config: { ide2 } })
  const undo = () => world.root.call('decideRun', { params: { ...params, run: String(id) }, body: { what: 'undo' } })
  await drive('nas:iso/rescue.iso,media=cdrom')
  const inState = (wanted: string) =>
    eventually(async () => {
      world.steward.clock.jump(1)
      const run = await world.read(id)
      return run.state === wanted ? run : null
    }, `run ${id} to be ${wanted}`)
  await undo()
  const stopped = await inState('needs-attention')
  expect(stopped.problem).toMatchObject({ key: 'storage.in-use', params: { vmids: '101' } })
  // Scripts take `endedAt` as the end of the undo.
  expect(stopped.endedAt).toBeNull()
  await drive('none,media=cdrom')
  world.steward.clock.jump(3)
  await undo()
  await inState('undone')
})
