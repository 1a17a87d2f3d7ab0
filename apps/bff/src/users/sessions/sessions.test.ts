import { expect, test } from 'vitest'
import { sessionLimits, ticketLifetimeMs } from './live-session.ts'
import { createSessions } from './sessions.ts'

const place = { address: null, device: null }
const ann = { cluster: 'lab', user: 'ann' }

async function setUp() {
  const time = { ms: 0 }
  const rows = new Map<string, object>()
  const kept = new Map<number, object>()
  const store = {
    list: async () => [...rows.values()],
    save: async (row: { idHash: string }) => rows.set(row.idHash, row),
    remove: async (ids: string[]) => ids.map((id) => rows.delete(id)),
  }
  const keptStore = {
    list: async () => [...kept.values()],
    save: async (row: { run: number }) => kept.set(row.run, row),
    remove: async (run: number) => kept.delete(run),
  }
  const restart = () =>
    createSessions({ onClusterRemoved() {}, store, keptStore, clock: { now: () => time.ms }, onEnd() {} } as never)
  const sessions = await restart()
  const open = (user: string, cluster = 'lab') =>
    sessions.open({ cluster, user, auth: { ticket: user } as never, ticketAtMs: time.ms }, null, place)
  return { time, sessions, restart, open, ...(await open('ann')) }
}
type Setup = Awaited<ReturnType<typeof setUp>>

test.each<[string, (setup: Setup) => Promise<unknown>, number[]]>([
  ['signing out', ({ sessions, session }) => sessions.end(session), [0]],
  [
    'ending another session',
    ({ sessions, session }) => Promise.all(sessions.others(session).map((other) => sessions.end(other))),
    [1],
  ],
  [
    'signing out everywhere',
    ({ sessions }) => Promise.all(sessions.ofUser('lab', 'ann').map((session) => sessions.end(session))),
    [0, 1],
  ],
  ['signing everybody out', ({ sessions }) => sessions.endAll(), [0, 1, 2, 3]],
  ['signing in again', ({ sessions, session }) => sessions.open(null, session, place), [0]],
  ['removing the cluster', ({ sessions }) => sessions.forgetCluster('lab', 'ending'), [0, 1, 2]],
])('%s ends only the affected sessions, and a restart does not bring them back', async (_, end, ended) => {
  const setup = await setUp()
  const all = [setup, await setup.open('ann'), await setup.open('bob'), await setup.open('ann', 'other')]
  await end(setup)
  for (const sessions of [setup.sessions, await setup.restart()])
    expect(all.flatMap(({ id }, index) => (sessions.find(id, false) ? [] : [index]))).toEqual(ended)
})

test('saving a session that has just ended does not bring it back', async () => {
  const { sessions, session, restart, id } = await setUp()
  await sessions.end(session)
  await sessions.save(session)
  expect((await restart()).find(id, false)).toBeNull()
})

test('background requests do not extend a session', async () => {
  const { sessions, time, id } = await setUp()
  time.ms = sessionLimits.idleMs
  expect(sessions.find(id, false)).not.toBeNull()
  time.ms++
  expect(sessions.find(id, true)).toBeNull()
})

test('a session in constant use ends at its absolute limit', async () => {
  const { sessions, time, id } = await setUp()
  for (; time.ms <= sessionLimits.absoluteMs; time.ms += 3_600_000) expect(sessions.find(id, true)).not.toBeNull()
  expect(sessions.find(id, true)).toBeNull()
})

test('a kept ticket serves only its run, expires, and is removed by signing out everywhere', async () => {
  const { sessions, restart, time } = await setUp()
  await sessions.keepFor(1, [ann], sessionLimits.absoluteMs)
  const restarted = await restart()
  expect([1, 2].map((run) => restarted.ticketOf('lab', 'ann', run))).toEqual([{ ticket: 'ann' }, null])
  time.ms = ticketLifetimeMs
  expect((await restart()).kept(1)).toBe('signed-out')
  await Promise.all(sessions.ofUser('lab', 'ann').map((session) => sessions.end(session)))
  expect((await restart()).kept(1)).toBe('ended')
})

test('after everybody was signed out, a scheduled change waits for its user', async () => {
  const { sessions, restart, open } = await setUp()
  await sessions.keepFor(1, [ann], sessionLimits.absoluteMs)
  await sessions.endAll()
  expect([sessions.kept(1), (await restart()).kept(1)]).toEqual(['signed-out', 'signed-out'])
  await open('ann')
  expect(sessions.kept(1)).toBe('signed-in')
})

test('a session keeps the time of its password, not that of its later ticket', async () => {
  const { sessions } = await setUp()
  const auth = { ticket: 'PVE:ann:00000020::x' } as never
  const { session } = await sessions.open({ ...ann, auth, ticketAtMs: 0, signedInAt: 16 }, null, place)
  expect(session.holders.get('lab')?.signedInAt).toBe(16)
})
