import type { RunReply } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf } from '../../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('healthy', 50)))
afterAll(() => world.end())

type Dump = { guests: { vmid: number; config: object; pending: object }[] }
/** The configuration at the next start. */
const configOf = async (vmid: number): Promise<Record<string, unknown>> => {
  const { guests } = await world.simulator.ask<Dump>('/world')
  const guest = guests.find((candidate) => candidate.vmid === vmid)
  return { ...guest?.config, ...guest?.pending }
}
/** Changes a setting like `qm set` on the node. */
async function byHand(vmid: number, args: Record<string, string>) {
  const node = (await guestsOf(world.root, cluster)).find((guest) => guest.vmid === vmid)?.node
  await callAsRoot(world.simulator, { method: 'PUT', path: `/nodes/${node}/qemu/${vmid}/config`, args })
}
const decide = async (id: number, what: 'undo' | 'undo-anyway' | 'give-up', until: (run: RunReply) => boolean) => {
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what } })
  return eventually(async () => {
    world.steward.clock.jump(1)
    const run = await world.read(id)
    return until(run) ? run : null
  }, what)
}
const asks = (run: RunReply) => run.changedSince.length > 0
const edit = (vmid: number, set: object) => world.run('guest-config', { vmid, set })

test('an undo asks before it overwrites a later change, and changes nothing until then', async () => {
  const vmid = 101
  await byHand(vmid, { memory: '64' })
  const { id } = await edit(vmid, { memory: '96' })
  await byHand(vmid, { memory: '512' })
  const waiting = await decide(id, 'undo', asks)
  expect(waiting).toMatchObject({
    state: 'needs-attention',
    problem: { key: 'engine.changed-since' },
    changedSince: [{ what: 'memory', left: '96', now: '512', back: '64' }],
    may: { undoAnyway: true, giveUp: true, retry: false },
  })
  expect(await configOf(vmid)).toMatchObject({ memory: '512' })
  // After keeping the change, the user can still undo it later, and is asked again.
  expect(await decide(id, 'give-up', (run) => !asks(run))).toMatchObject({ state: 'succeeded', may: { undo: true } })
  await decide(id, 'undo', asks)
  // The user agreed to replace this value, not a later one.
  await byHand(vmid, { memory: '700' })
  expect((await decide(id, 'undo-anyway', asks)).changedSince).toMatchObject([{ now: '700' }])
  expect(await decide(id, 'undo-anyway', (run) => run.state === 'undone')).toMatchObject({ changedSince: [] })
  expect(String((await configOf(vmid))['memory'])).toBe('64')
})

test('a later change by Steward also causes the question; other settings do not', async () => {
  const vmid = 103
  const first = await edit(vmid, { cores: '3' })
  const second = await edit(vmid, { cores: '4' })
  expect((await decide(first.id, 'undo', asks)).changedSince).toMatchObject([{ what: 'cores', left: '3', now: '4' }])
  await decide(first.id, 'give-up', (run) => !asks(run))
  await byHand(vmid, { description: 'from somebody else' })
  expect((await decide(second.id, 'undo', (run) => run.state !== 'running' && run.state !== 'succeeded')).state).toBe(
    'undone',
  )
  expect((await decide(first.id, 'undo', (run) => run.state === 'undone')).state).toBe('undone')
  expect(await configOf(vmid)).toMatchObject({ description: 'from somebody else' })
})

test('a backup job that was edited later is not removed without a question', async () => {
  const job = { which: 'all', storage: 'nas', time: '04:15' }
  const { id, steps } = await world.run('backup-job-create', job, { confirm: 'nas' })
  expect(steps[0]?.act).toMatchObject({ parameters: { id: 'backup-nas' } })
  await callAsRoot(world.simulator, { method: 'PUT', path: '/cluster/backup/backup-nas', args: { schedule: '05:00' } })
  const waiting = await decide(id, 'undo', asks)
  expect(waiting.changedSince).toMatchObject([{ what: null, says: { key: 'resource.changed-since' } }])
  await decide(id, 'undo-anyway', (run) => run.state === 'undone')
})
