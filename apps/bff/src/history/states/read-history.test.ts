import { expect, test } from 'vitest'
import { readHistory } from './read-history.ts'

const now = 1_800_000_000

test.each([
  ['running', 'up'],
  ['stopped', 'down'],
])('a %s guest has a known state in the very second in which its history begins', async (state, is) => {
  const deps = {
    clock: { now: () => now * 1000 },
    clusterView: { view: { access: { seesAll: true } }, originOf: () => null },
    store: {
      subject: async () => ({ since: now, goneAt: null }),
      states: async () => [{ at: now, state }],
      watched: async () => [{ at: now, until: now }],
      series: async () => [],
      problems: async () => [],
    },
  }
  const history = await readHistory(deps as never, { kind: 'guest', id: '102', days: 30 })
  expect(history?.availability.spans).toMatchObject([{ from: now, is }])
})
