import { expect, test } from 'vitest'
import { pveAct } from '../acts.ts'
import { guestRestore } from '../guest/backup/restore.ts'
import { guestDelete } from '../guest/delete.ts'
import { powerStep } from '../guest/power/step.ts'
import { guest } from '../guest/testing/guest.ts'
import type { GuestNow } from '../pve-reader.ts'
import { PveUnreachable } from '../reader/errors.ts'
import { readerWith, type ReaderOverrides } from '../reader/testing.ts'
import { say } from '../say.ts'
import { recordAffectedGuests } from './affected-guests.ts'
import { newStepRecord, outputLookupFor } from './record.ts'
import { openToy, taskFailed, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'
import { leftoverStateOf } from './target-state.ts'

/** One guest, the digest of its configuration, and the last task that changed it. */
type World = { guest: GuestNow | null; digest: string; by: string }
const off: GuestNow = { ...guest, name: 'paper', vmid: 205, kind: 'lxc', status: 'stopped', qmp: null, uptime: 0 }
const archive = 'vault:backup/vzdump-lxc-205-2026_12_01-00_00_00.tar.zst'
const readings = { guest: off, quorate: true, self: false, stuck: null, newid: 300, strayDisks: [] }
const known = outputLookupFor({ steps: [] })
const replacing = guestRestore.steps({ vmid: 205, archive, from: 'alder', over: true }, readings, known)
const beside = guestRestore.steps({ vmid: 205, archive, from: 'alder', over: false }, readings, known)
const removing = guestDelete.steps({ vmid: 205 }, readings, known)

function open(steps: Parameters<typeof openToy>[0], world: World): Toy {
  const toy = openToy(steps)
  const reader: ReaderOverrides = {
    guest: {
      find: async () => world.guest,
      config: async () => ({ digest: world.digest, values: {}, pending: {} }),
      lastTask: async () => ({ upid: world.by, type: '', id: '205', user: '', startedAt: 1 }),
    },
    task: { log: async () => [] },
    storage: { files: async () => [], kind: () => 'dir' },
    cluster: { quorate: async () => true },
    now: () => 1000,
    self: { vmid: null, node: null },
  }
  toy.ports.pve = toy.ports.proof = readerWith(reader)
  return toy
}

/** The task fails, and leaves the world as in `left`. */
async function failing(steps: Parameters<typeof openToy>[0], left: Partial<World>) {
  const world: World = { guest: off, digest: 'as before', by: 'shutdown' }
  const toy = open(steps, world)
  toy.ends = [taskFailed]
  toy.answers = [
    () => {
      Object.assign(world, { by: 'own', ...left })
      return { kind: 'task', upid: 'own' }
    },
  ]
  expect((await toy.go()).state).toBe('needs-attention')
  return { toy, world }
}

const kept = { state: 'needs-attention', problem: { key: 'engine.other-guest', params: { name: 'paper' } } }

test('a guest that was restored since is not replaced again by the run that had removed it', async () => {
  const { toy, world } = await failing(replacing, { guest: null })
  // Restored from another backup, with the same configuration as before.
  Object.assign(world, { guest: off, by: 'restored by hand' })
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject(kept)
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject(kept)
  expect(toy.sent).toHaveLength(1)
})

test('while the guest is missing, the step is tried again', async () => {
  const { toy, world } = await failing(replacing, { guest: null })
  toy.answers = [() => (Object.assign(world, { guest: off, by: 'again' }), { kind: 'task', upid: 'again' })]
  transition(toy.run, { kind: 'retry' })
  expect((await toy.go()).state).toBe('succeeded')
})

test('a run of an older release has not saved the state in which it left the guest', async () => {
  const { toy, world } = await failing(replacing, { guest: null })
  for (const step of toy.run.steps) Reflect.deleteProperty(step, 'stake')
  world.guest = off
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject(kept)
})

test('a failure that is discovered after a restart does not claim a guest that was restored meanwhile', async () => {
  const { toy, world } = await failing(replacing, { guest: off, by: 'restored by hand' })
  expect(world.guest).toBe(off)
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject(kept)
})

test('a write without an answer is only repeated if everything is as before', async () => {
  const world: World = { guest: off, digest: 'as before', by: 'shutdown' }
  const toy = open(replacing, world)
  toy.answers = [() => ((world.by = 'restored by hand'), { kind: 'doubt', words: 'no answer' })]
  expect(await toy.go()).toMatchObject(kept)
  expect(toy.sent).toHaveLength(1)
})

test('a failed removal is tried again, but not on a guest that was used since', async () => {
  const { toy, world } = await failing(removing, {})
  toy.ends = [taskFailed]
  toy.answers = [() => ((world.by = 'own 2'), { kind: 'task', upid: 'own 2' })]
  transition(toy.run, { kind: 'retry' })
  await toy.go()
  expect(toy.sent).toHaveLength(2)
  world.by = 'started by hand'
  transition(toy.run, { kind: 'retry' })
  expect(await toy.go()).toMatchObject(kept)
  expect(toy.sent).toHaveLength(2)
})

test('undoing a clone that was not made does not remove another guest with its VMID', async () => {
  const world: World = { guest: null, digest: '', by: '' }
  const toy = open(beside, world)
  toy.ends = [taskFailed]
  toy.answers = [
    () => (Object.assign(world, { guest: { ...off, lock: 'create' }, by: 'own' }), { kind: 'task', upid: 'own' }),
  ]
  expect((await toy.go()).state).toBe('needs-attention')
  Object.assign(world, { guest: { ...off, name: 'other' }, by: 'made by hand' })
  transition(toy.run, { kind: 'undo' })
  expect(await toy.go()).toMatchObject({ state: 'needs-attention', steps: [{ state: 'undo-failed' }] })
  expect(toy.sent).toHaveLength(1)
})

test('a run that removed a guest, or left it off, reports that first', async () => {
  const { toy, world } = await failing(replacing, { guest: null })
  expect(toy.run.left).toMatchObject({ key: 'engine.left-gone', params: { names: 'paper' } })
  const on = { ...readings, guest: { ...off, status: 'running', uptime: 100 } }
  const refused = open(guestRestore.steps({ vmid: 205, archive, from: 'alder', over: true }, on, known), world)
  world.guest = on.guest
  refused.answers = [
    () => ((world.guest = off), { kind: 'done' }),
    () => ({ kind: 'refused', words: 'no such archive' }),
  ]
  expect(await refused.go()).toMatchObject({
    state: 'needs-attention',
    problem: { key: 'engine.refused-words' },
    left: { key: 'engine.left-off', params: { names: 'paper' } },
  })
  // There is nothing to report once it is running again.
  world.guest = on.guest
  transition(refused.run, { kind: 'undo' })
  expect((await refused.go()).left ?? null).toBeNull()
})

test.each([
  ['has failed', {}, 'left'],
  ['was refused', { accepted: false }, null],
  ['was verified', { proven: true }, null],
  ['is still running', { state: 'doing' }, null],
] as const)('the leftover of a write that %s', (_, change, expected) => {
  expect(
    leftoverStateOf({ ...newStepRecord('restore'), state: 'failed', accepted: true, stake: 'left', ...change }),
  ).toBe(expected)
})

test('a failed run names the backups that it has made on the way', async () => {
  const backUp = (name: string) => ({
    id: name,
    title: say('bring.backup'),
    act: pveAct('POST /nodes/{node}/vzdump', { path: { node: 'alder' } }),
    verify: async () => null,
    leavesBackup: { name, storage: 'local' },
    undo: 'nothing-to-undo' as const,
  })
  const toy = openToy([backUp('paper'), backUp('photos')])
  toy.answers = [() => ({ kind: 'done' }), () => ({ kind: 'refused', words: 'no space left' })]
  expect(await toy.go()).toMatchObject({
    state: 'failed',
    left: { key: 'engine.left-backups', params: { names: 'paper', storage: 'local' } },
  })
})

test.each([
  ['shutdown', 'done', 'engine.left-off'],
  ['shutdown', 'failed', null],
  ['restore', 'failed', 'engine.left-gone'],
] as const)('if PVE cannot be read, a %s that is %s is reported as %s', async (action, state, key) => {
  const restore = replacing.find(({ leavesGuest }) => leavesGuest?.how === 'gone')!
  const step = action === 'restore' ? restore : powerStep(action, { ...off, status: 'running' })
  const toy = openToy([step])
  const find = () => Promise.reject(new PveUnreachable('no route to host'))
  const steps = [{ ...newStepRecord(step.id), state, tries: 1 }]
  const run = { ...toy.run, state: 'needs-attention' as const, steps }
  await recordAffectedGuests(run, [step], { ...toy.ports, proof: readerWith({ guest: { find } }) })
  expect(run.left?.key ?? null).toBe(key)
})
