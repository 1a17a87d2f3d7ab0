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
    may: () => true,
  }
  const ha = await safetyReader(context as never, {} as never).ha()
  assert(ha)
  expect(nodesResetWithout('alder', ['alder', 'beech'], ha)).toEqual(expected)
})

test.each([
  [[], []],
  [['beech'], ['beech']],
  [['cedar'], []],
])(
  'if runs have told %j to stop and no task shows it yet, the votes of %j are about to go',
  async (known, stopping) => {
    const status = ['alder', 'beech', 'cedar'].map((name) => ({ type: 'node', name, online: +(name !== 'cedar') }))
    const context = {
      api: () => ({ call: async (name: string) => ({ data: name === 'clusterStatus' ? status : [] }) }),
      may: () => true,
      clock: { now: () => 0 },
      clusterState: () => ({
        nodes: new Map(),
        quorum: { votes: status.map(({ name }) => ({ node: name, votes: 1 })) },
      }),
      clusterView: () => ({ poller: { gathered: () => ({}) }, diagnosis: { stoppingNodes: () => known } }),
    }
    const cluster = { votes: async () => ({ needed: 2 }) }
    expect(await safetyReader(context as never, cluster as never).votes()).toEqual({ needed: 2, present: 2, stopping })
  },
)
