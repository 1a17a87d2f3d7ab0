import { expect, test } from 'vitest'
import { nodeVerdict, reachOf, type NodeFacts } from './node.ts'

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
])('a node that %s', (_, facts, ...[state, reason, since, isMember]) => {
  expect(nodeVerdict({ ...online, ...facts })).toEqual({ state, reason, since, isMember })
})

test.each<[string, Partial<NodeFacts>, boolean[]]>([
  ['is online', {}, [true, true, true]],
  ['has had no statistics for a minute', { unknown: 'statistics-stalled' }, [true, true, false]],
  ['has had none for five minutes', { state: 'unknown', unknown: 'statistics-stalled' }, [true, true, false]],
  ['is cut off', { state: 'cut-off' }, [false, true, true]],
  ['is still joining', { state: 'unknown', unknown: 'starting' }, [false, false, false]],
  ['has lost power', offline, [false, false, false]],
])('a node that %s: member, answers, figures', (_, facts, [isMember, answers, hasFigures]) => {
  expect(reachOf({ ...online, ...facts })).toEqual({ isMember, answers, hasFigures })
})
