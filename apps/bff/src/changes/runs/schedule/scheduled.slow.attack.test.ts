import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { guestsOf, testClock } from '../../../testing/steward.ts'
import { createSessions } from '../../../users/sessions/sessions.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const read = (id: number) => world.read(id)

test('the sign-in for a planned run is sealed on disk, and useless to other users', async () => {
  const [first, two] = (await guestsOf(world.root, cluster)).filter(
    ({ kind, state, lock, ha }) => kind === 'qemu' && state === 'running' && lock === null && ha === null,
  )
  const plan = async (vmid: number | undefined, from: number) => {
    const wanted = { runbook: 'guest-power', input: { vmid, action: 'stop' } }
    const { hash } = await world.plan(wanted.runbook, wanted.input)
    const body = { ...wanted, hash, key: pressKey(), planned: { from, until: from + 3600 } }
    return (await world.root.call('startRun', { params, body })).id
  }
  const now = Math.floor(world.steward.clock.now() / 1000)
  const tonight = await plan(first?.vmid, now + 7200)
  const soon = await plan(two?.vmid, now + 600)
  const { dataDir } = world.steward
  const onDisk = readdirSync(dataDir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1'))
  expect(onDisk.length).toBeGreaterThan(0)
  expect(onDisk.filter((text) => text.includes('PVE:root@pam:'))).toEqual([])

  const kept = (await world.root.call('listSessions')).find(({ run }) => run === soon)
  await world.root.call('endSession', { body: { id: kept?.id ?? '' } })
  await world.root.call('signOut')
  world.steward.clock.jump(900)
  await world.root.signIn(cluster)
  await expectEventually(() => read(soon)).toMatchObject({
    state: 'needs-attention',
    problem: { key: 'planned.signed-out' },
  })
  expect(await read(tonight)).toMatchObject({ state: 'paused', pausedFor: 'time' })
  // Another user neither sees that sign-in nor can start the waiting run.
  const other = world.steward.browser()
  await other.signIn(cluster, 'auditor@pve')
  expect((await other.call('listSessions')).map(({ run }) => run)).toEqual([null])
  const args = { params: { cluster, run: String(tonight) }, body: { what: 'start-now' as const } }
  expect(await other.refusal('decideRun', args)).toMatchObject({ code: 'run-decision-late' })
})

test('other runs do not use this sign-in', async () => {
  const store = { list: async () => [], save: async () => {}, remove: async () => {} }
  const clock = testClock()
  const keptStore = { list: async () => [], save: async () => {}, remove: async () => {} }
  const sessions = await createSessions({ onClusterRemoved() {}, store, keptStore, clock, onEnd: () => {} })
  const auth = { kind: 'ticket', ticket: 'PVE:lena@pve:1', csrf: 'x' } as const
  const holder = { cluster, user: 'lena@pve', auth, ticketAtMs: clock.now() }
  const { session } = await sessions.open(holder, null, { address: null, device: null })
  await sessions.keepFor(7, [holder], clock.now() + 60_000)
  await sessions.end(session)
  expect(sessions.ticketOf(cluster, 'lena@pve', 7)).toEqual(auth)
  expect(sessions.ticketOf(cluster, 'lena@pve', 8)).toBeNull()
  clock.jump(61)
  expect(sessions.kept(7)).toBe('ended')
})
