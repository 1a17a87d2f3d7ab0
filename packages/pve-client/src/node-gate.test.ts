import { expect, onTestFinished, test, vi } from 'vitest'
import { createNodeGate } from './node-gate.ts'

test.each([
  ['has just answered', 0, [], 2],
  ['has been quiet', 100, [], 1],
  ['works on a slow call', 0, [{ isQuick: false }], 1],
  ['works on a proxied call', 0, [{ via: 'birch' }], 1],
])('a node that %s keeps a worker free', async (_, quietMs, earlier, expected) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const gate = createNodeGate(Date.now)
  const call = { isQuick: true, hasChoice: false, together: false, ended: new AbortController().signal }
  const enter = ({ via = 'ash', ...more }: { via?: string; isQuick?: boolean; together?: boolean } = {}) =>
    gate.enter([via, 'ash'], { ...call, ...more })
  const answered = await enter()
  answered.end('answered')
  for (const more of earlier) await enter(more)
  await vi.advanceTimersByTimeAsync(quietMs)
  let sent = 0
  for (const together of [false, false, true, true]) void enter({ together }).then(() => (sent += 1))
  await vi.advanceTimersByTimeAsync(500)
  expect(sent).toBe(expected)
})
