import { expect, test } from 'vitest'
import { nodeVerdict, type NodeFacts } from './node.ts'

const online: NodeFacts = { state: 'online', unknown: null, ghost: false, downSince: null, shutdownAt: null }
const offline = { state: 'offline', unknown: 'node-offline', downSince: 50 } as const

test.each<[string, Partial<NodeFacts>, ...unknown[]]>([
  ['is online', {}, 'works', null, null, true],
  ['reports nothing', { state: 'unknown' }, 'unknown', null, null, null],
  ['has lost power', offline, 'down', 'offline', 50, false],
  ['hangs', { ...offline, unknown: 'node-silent' }, 'down', 'silent', 50, false],
  ['is cut off', { state: 'cut-off', downSince: 50 }, 'down', 'cut-off', 50, false],
  ['stops its guests', { shutdownAt: 20 }, 'changing', 'stopping', 20, true],
  ['was shut down', { ...offline, shutdownAt: 20 }, 'changing', 'shut-down', 50, false],
  ['was shut down and removed', { ...offline, shutdownAt: 20, ghost: true }, 'down', 'removed', 50, false],
  ['boots', { unknown: 'starting' }, 'changing', 'starting', null, true],
])('a node that %s', (_, facts, ...[state, reason, since, isOnline]) => {
  expect(nodeVerdict({ ...online, ...facts })).toEqual({ state, reason, since, isOnline })
})
