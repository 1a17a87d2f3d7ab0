import { expect, test } from 'vitest'
import { readDueConcurrently } from './read-concurrently.ts'

type Item = { node: string; id: number }

/** Nodes that answer after a moment, or never. Time passes only with the responses. */
function setUp(items: readonly Item[], hanging: readonly string[] = []) {
  const done = new Set<Item>()
  const calls: Item[] = []
  const inFlight: string[] = []
  let peak = 0
  const stop = new AbortController()
  const running = readDueConcurrently<Item>({
    clock: { now: () => 0, monotonic: () => 0, sleep: () => new Promise((wake) => setTimeout(wake, 20)) },
    signal: stop.signal,
    due: () =>
      Map.groupBy(
        items.filter((item) => !calls.includes(item)),
        ({ node }) => node,
      ),
    async read(item) {
      calls.push(item)
      expect(inFlight).not.toContain(item.node)
      inFlight.push(item.node)
      peak = Math.max(peak, inFlight.length)
      await new Promise((answer) => hanging.includes(item.node) || setTimeout(answer, 1))
      inFlight.splice(inFlight.indexOf(item.node), 1)
      done.add(item)
    },
    mayGoOn: () => true,
  })
  return { running, asked: calls, done, stop, peak: () => peak }
}

const itemsOf = (nodes: number, each: number): Item[] =>
  Array.from({ length: nodes * each }, (_, id) => ({ node: `pve${id % nodes}`, id }))

test('every node is asked one thing at a time, and a few nodes at once', async () => {
  const { running, done, peak } = setUp(itemsOf(8, 5))
  await running
  expect(done.size).toBe(40)
  expect(peak()).toBe(4)
})

test('a node that hangs is asked once and delays only itself', async () => {
  const { asked, done, stop } = setUp(itemsOf(3, 6), ['pve1'])
  await expect.poll(() => done.size).toBe(12)
  expect(asked.filter(({ node }) => node === 'pve1')).toHaveLength(1)
  stop.abort()
})
