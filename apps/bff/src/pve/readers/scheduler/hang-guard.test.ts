import { expect, test, vi } from 'vitest'
import type { HungCall } from '../../../data/store/tables/clusters.ts'
import { createHangGuard, type GuardedCall } from './hang-guard.ts'

const minute = 60_000

function setUp(known: readonly HungCall[] = []) {
  const state = { now: 1_000_000_000, kept: known }
  const guard = createHangGuard({ now: () => state.now, known, save: (hangs) => (state.kept = hangs) })
  const ask = (what: Partial<GuardedCall<string>> = {}) =>
    guard.run({
      node: 'alder',
      about: 'node',
      slow: true,
      own: false,
      send: () => Promise.resolve('x'),
      hung: () => false,
      ...what,
    })
  const hang = (what: Partial<GuardedCall<string>> = {}) =>
    ask({ send: () => Promise.reject(new Error('no answer')), hung: () => true, ...what }).catch(() => undefined)
  /** Metrics move every ten seconds, as pvestatd makes them. */
  const pass = (ms: number, { moving = true } = {}) => {
    for (const end = state.now + ms; state.now < end; state.now += 10_000)
      if (moving) guard.observe('alder', { metricsChangedAt: state.now / 1000, startedAt: 1, returnedAt: 0 })
  }
  return { state, guard, ask, hang, pass }
}

const resting = { code: 'pve-resting' }

test('after a call hung, no slow call is sent to that node until something shows that it has ended', async () => {
  const { ask, hang, pass } = setUp()
  pass(20_000)
  await hang()
  await expect(ask()).rejects.toMatchObject(resting)
  expect(await ask({ node: 'birch' })).toBe('x')
  // The metrics never stopped: LVM hangs, and the statistics do not use it. The worker is still blocked.
  pass(10 * minute)
  await expect(ask({ own: true })).rejects.toMatchObject(resting)
  expect(await ask({ slow: false })).toBe('x')
})

test('metrics that change again after a standstill end the hang', async () => {
  const { ask, hang, pass } = setUp()
  pass(20_000)
  await hang()
  pass(2 * minute, { moving: false })
  await expect(ask()).rejects.toMatchObject(resting)
  pass(10_000)
  expect(await ask()).toBe('x')
})

test("a restart of the node or a user's confirmation ends the pause", async () => {
  const { state, guard, ask, hang } = setUp()
  await hang()
  guard.observe('alder', { metricsChangedAt: null, startedAt: state.now / 1000 + 60, returnedAt: null })
  expect(await ask()).toBe('x')
  await hang()
  guard.forget('alder')
  expect(await ask()).toBe('x')
})

test('calls that hung while the node was lost are sent again when the cluster sees it again', async () => {
  const { state, guard, ask, hang } = setUp()
  await hang()
  const seen = { metricsChangedAt: null, startedAt: 1 }
  guard.observe('alder', { ...seen, returnedAt: state.now / 1000 - 60 })
  await expect(ask()).rejects.toMatchObject(resting)
  guard.observe('alder', { ...seen, returnedAt: state.now / 1000 + 60 })
  expect(await ask()).toBe('x')
})

test('a storage that was late once is asked again after a whole round of statistics', async () => {
  const { ask, hang, pass } = setUp()
  pass(20_000)
  await hang({ about: 'storage' })
  pass(20_000)
  await expect(ask()).rejects.toMatchObject(resting)
  pass(20_000)
  expect(await ask()).toBe('x')
})

test('a list that is late each time is tried less and less often, until it arrives', async () => {
  const { ask, hang, pass } = setUp()
  const about = 'content'
  pass(20_000)
  await hang({ about })
  pass(40_000)
  await hang({ about })
  pass(2 * minute)
  await expect(ask()).rejects.toMatchObject({ ...resting, node: 'alder' })
  pass(3 * minute)
  expect(await ask({ about })).toBe('x')
  await hang({ about })
  pass(40_000)
  expect(await ask()).toBe('x')
})

test('a hanging guest is not asked again, and delays the others by half a minute', async () => {
  const { ask, hang, pass } = setUp()
  await hang({ about: 'guest/105' })
  await expect(ask({ about: 'guest/106' })).rejects.toMatchObject(resting)
  pass(minute)
  expect(await ask({ about: 'guest/106' })).toBe('x')
  await expect(ask({ about: 'guest/105' })).rejects.toMatchObject(resting)
  pass(10 * minute)
  expect(await ask({ about: 'guest/105' })).toBe('x')
})

test('when even quick calls hang, one is tried at a time, less and less often', async () => {
  const { state, ask, hang } = setUp()
  await hang({ slow: false })
  await expect(ask({ slow: false })).rejects.toMatchObject(resting)
  state.now += 31_000
  await hang({ slow: false })
  state.now += 31_000
  await expect(ask({ slow: false })).rejects.toMatchObject(resting)
  state.now += 31_000
  expect(await ask({ slow: false })).toBe('x')
  expect(await ask({ slow: false })).toBe('x')
})

test('hangs are remembered after a restart, even of calls that were only late', async () => {
  vi.useFakeTimers()
  const { state, ask, hang } = setUp()
  void ask({ node: 'birch', send: () => new Promise(() => undefined) })
  await vi.advanceTimersByTimeAsync(6000)
  vi.useRealTimers()
  await hang()
  const later = setUp(state.kept)
  await expect(later.ask()).rejects.toMatchObject(resting)
  await expect(later.ask({ node: 'birch' })).rejects.toMatchObject(resting)
  expect(await later.ask({ node: 'cedar' })).toBe('x')
})

test('the first metrics after a restart do not end a hang, but their next change does', async () => {
  const { state, guard, ask, pass } = setUp([
    { node: 'alder', about: 'content', at: 999_900_000, tries: 1, movedAt: 999_890 },
  ])
  guard.observe('alder', { metricsChangedAt: state.now / 1000, isFirstSample: true, startedAt: 1, returnedAt: 0 })
  await expect(ask()).rejects.toMatchObject(resting)
  pass(20_000)
  expect(await ask()).toBe('x')
})

test('slow calls to a node wait in a short queue, with Steward’s own first', async () => {
  const { ask } = setUp()
  const order: string[] = []
  let running = 0
  const slow = (name: string, own = false) =>
    ask({
      own,
      async send() {
        running += 1
        expect(running).toBe(1)
        await new Promise((done) => setTimeout(done, 5))
        running -= 1
        order.push(name)
        return name
      },
    })
  const calls = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => slow(name))
  const results = await Promise.allSettled([...calls, slow('own', true)])
  expect(results.filter((result) => result.status === 'rejected')).toHaveLength(1)
  expect(order.slice(0, 2)).toEqual(['a', 'own'])
})

test('calls that waited behind one that hung are not sent', async () => {
  const { ask, hang } = setUp()
  const send = vi.fn(() => Promise.resolve('x'))
  await Promise.allSettled([hang(), ask({ send })])
  expect(send).not.toHaveBeenCalled()
})

test('a node that was late with everything is asked again after two minutes, then less and less often', async () => {
  const { state, ask, hang, pass } = setUp()
  pass(20_000)
  const late = () => ask({ slow: false, send: async () => ((state.now += 3_000), 'x') })
  await late()
  await hang()
  pass(minute)
  await expect(ask()).rejects.toMatchObject(resting)
  pass(minute)
  // Quick calls also show that the node was busy when they end after the slow one.
  await hang()
  await late()
  pass(3 * minute)
  await expect(ask()).rejects.toMatchObject(resting)
  pass(minute)
  expect(await ask()).toBe('x')
})

test('a storage is only blamed for a hang while its node answers other calls in time', async () => {
  const [idle, busy] = [setUp(), setUp()]
  await busy.ask({ slow: false, send: async () => ((busy.state.now += 3_000), 'x') })
  for (const { hang } of [idle, busy]) await hang({ storage: 'nas' })
  await expect(idle.ask()).rejects.toMatchObject({ ...resting, storage: 'nas' })
  await expect(busy.ask()).rejects.toMatchObject({ ...resting, storage: undefined })
})
