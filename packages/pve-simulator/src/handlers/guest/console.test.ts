import { afterAll, beforeAll, expect, test } from 'vitest'
import { claimConsole, isConsoleWaiting } from '../../screen/waiting-consoles.ts'
import { testBench, type TestBench } from '../../testing/bench.ts'

let bench: TestBench
beforeAll(async () => {
  bench = await testBench({
    description: { beginsAt: 1.8e12, nodes: [{ name: 'pve' }], storages: [], guests: [] },
    speed: 20,
  })
})
afterAll(() => bench.simulator.stop())

async function openConsole() {
  const { data } = await bench.ask('POST', '/nodes/pve/termproxy', { as: 'root' })
  const { port, ticket } = data as { port: string; ticket: string }
  return { port: Number(port), isWaiting: () => isConsoleWaiting(bench.world, Number(port), ticket) }
}

test('a console waits ten seconds for its client, at any speed of the world', async () => {
  const { isWaiting } = await openConsole()
  await bench.advance(9)
  expect(isWaiting()).toBe(true)
  await bench.advance(2)
  expect(isWaiting()).toBe(false)
})

test('the timeout of a connected console leaves the next one on its port alone', async () => {
  const first = await openConsole()
  claimConsole(bench.world, first.port)
  await bench.advance(9)
  const second = await openConsole()
  expect(second.port).toBe(first.port)
  await bench.advance(2)
  expect(second.isWaiting()).toBe(true)
})
