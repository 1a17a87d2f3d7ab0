import { PveUnreachable } from '@steward/runbooks'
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

const members = ['alder', 'beech', 'cedar']
const seeing = (...online: string[]): Record<string, unknown> => ({
  clusterStatus: [
    { type: 'cluster', quorate: Number(online.length > 1) },
    ...members.map((name) => ({ type: 'node', name, online: Number(online.includes(name)) })),
  ],
  clusterConfigNodes: members.map((node) => ({ node })),
  clusterHaStatus: [{ type: 'lrm', node: 'beech', status: 'beech (active)' }],
})

/** Calls go to alder, unless they name another node. */
function readerOf(replies: Record<string, Record<string, unknown>>, polled: object | null = null) {
  async function call(name: string, _: object, { via = 'alder' } = {}) {
    const own = replies[via]
    if (!own) throw new PveUnreachable('no answer')
    return { data: own[name] ?? [] }
  }
  const context = {
    api: () => ({ call }),
    may: () => true,
    clock: { now: () => 0 },
    clusterState: () => ({
      nodes: new Map(members.map((name) => [name, { name }])),
      quorum: { votes: members.map((node) => ({ node, votes: 1 })) },
    }),
    clusterView: () => ({ poller: { gathered: () => ({}) }, diagnosis: { stoppingNodes: () => ['alder', 'beech'] } }),
  }
  return safetyReader(context as never, { votes: async () => polled } as never)
}

const cedar = seeing('beech', 'cedar')
const reinstalled = { clusterStatus: [{ type: 'node', name: 'alder', online: 1 }] }
const twoVotes = { present: 2, needed: 2, ofNode: { alder: 0, beech: 1, cedar: 1 }, stopping: ['beech'] }

test.each<[string, Parameters<typeof readerOf>[0], unknown]>([
  ['the first is silent', { cedar }, twoVotes],
  ['the first is cut off', { alder: seeing('alder'), cedar }, twoVotes],
  ['the first was reinstalled', { alder: reinstalled, cedar }, twoVotes],
  ['none has quorum', { alder: seeing('alder') }, expect.objectContaining({ present: 1, needed: 2 })],
  ['only a reinstalled one answers', { alder: reinstalled }, null],
  ['none answers', {}, null],
])('without polled votes, the nodes are asked: %s', async (_, replies, expected) => {
  expect(await readerOf(replies).votes()).toEqual(expected)
})

test('polled votes are counted again on the side with quorum', async () => {
  expect(await readerOf({ alder: seeing('alder'), beech: cedar, cedar }, { needed: 2 }).votes()).toMatchObject({
    present: 2,
  })
})

test('HA is read from any node that answers', async () => {
  expect(await readerOf({ cedar }).ha()).toMatchObject({ watched: ['beech'] })
  expect(await readerOf({}).ha()).toBeNull()
})
