import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { clusterStatusOf, guestsOf, pollInRealTime } from '../steward.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('large', 20, ['--guests', '60'])
})
afterAll(() => world.end())

test("one user's plans for fifty guests and calls to agents do not stop the monitoring", async () => {
  const greedy = world.steward.browser()
  await greedy.signIn(cluster, 'lena@pve')
  const guests = (await guestsOf(greedy, cluster)).slice(0, 50)
  expect(guests).toHaveLength(50)
  // Agents that never answer block a worker of their node for as long as PVE waits for them.
  for (const { vmid } of guests.slice(0, 10)) await world.simulator.event('guest-set', { vmid, agent: 'dead' })
  const runs = guests.map(({ vmid }) => ({ runbook: 'guest-power', input: { vmid, action: 'reboot' } }))
  let over = false
  let rounds = 0
  const flood = async () => {
    while (!over) {
      const [, ...answers] = await Promise.all([
        greedy.call('planRun', { params, body: { runbook: 'many', input: { runs } } }).catch(() => null),
        ...guests.map(({ node, kind, vmid }) =>
          greedy.get(`/api/clusters/${cluster}/pve/nodes/${node}/${kind}/${vmid}/agent/network-get-interfaces`),
        ),
      ])
      rounds += 1
      // The other flood holds all of this user's places, and only PVE's timeouts will free them.
      if (answers.every(({ status }) => status === 429)) await delay(500)
    }
  }
  const flooding = Promise.all([flood(), flood()])
  try {
    for (let reading = 0; reading < 3; reading += 1) {
      const before = (await guestsReadAt()) ?? 0
      const fromMs = world.steward.clock.now()
      // Makes the reading due. A flooded server is never idle, so time then passes without waiting for that.
      world.steward.clock.jump(10)
      await pollInRealTime(async () => ((await guestsReadAt()) ?? 0) > before, 'the next reading during the flood')
      expect(world.steward.clock.now() - fromMs).toBeLessThanOrEqual(20_000)
      expect((await clusterStatusOf(world.root, cluster)).connection.state).toBe('connected')
    }
  } finally {
    over = true
    await flooding
  }
  expect(rounds).toBeGreaterThan(0)
})

const guestsReadAt = async () => (await world.root.call('listGuests', { params })).readAt

test('a user with many addresses has the same limit as with one', async () => {
  // The faster the machine, the more of this minute's limit the flood above has used.
  world.steward.clock.jump(60)
  const greedy = world.steward.browser()
  await greedy.signIn(cluster, 'lena@pve')
  const ask = (cookie: string, at: number) =>
    world.steward.app.inject({
      url: '/api/session',
      remoteAddress: `198.51.100.${at % 250}`,
      headers: { cookie, 'x-steward': '1' },
    })
  const answers = []
  // A minute may end during the test, and then the count starts again.
  for (let at = 0; at < 2500; at += 1) answers.push((await ask(greedy.cookie(), at)).statusCode)
  expect(new Set(answers)).toEqual(new Set([200, 429]))
  expect((await ask(world.root.cookie(), 1)).statusCode).toBe(200)
})
