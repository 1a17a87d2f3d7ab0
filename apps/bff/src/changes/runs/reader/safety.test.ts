import { nodesResetWithout } from '@steward/verdicts'
import { assert, expect, test } from 'vitest'
import { safetyReader } from './safety.ts'

test.each([
  ['started', 'idle', ['beech']],
  ['freeze', 'active', ['beech']],
  ['freeze', 'restart mode', []],
])('with a resource in state %s and an agent in state %s, losing quorum resets %j', async (state, agent, expected) => {
  const data = [
    { type: 'service', sid: 'ct:200', node: 'beech', state },
    { type: 'lrm', node: 'beech', status: `beech (${agent}, Mon Dec 28 12:00:00 2026)` },
  ]
  const context = {
    api: () => ({ call: async () => ({ data }) }),
    asked: (read: () => unknown) => read(),
    may: () => true,
  }
  const ha = await safetyReader(context as never, {} as never).ha()
  assert(ha)
  expect(nodesResetWithout('alder', ['alder', 'beech'], ha)).toEqual(expected)
})
