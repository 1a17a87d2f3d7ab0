import { expect, test } from 'vitest'
import { dispatcherDigest } from '../dispatcher.ts'
import { dispatcherHistory } from './dispatcher-history.ts'
import { planSetup, type SetupNode, type SetupRequest } from './plan.ts'

const ready = {
  host: '',
  state: 'proven',
  problem: null,
  nodeState: 'online',
  containerAccess: [],
  digest: null,
  postponed: null,
} satisfies Omit<SetupNode, 'node'>
const plan = (nodes: Partial<SetupNode>[], request: SetupRequest = {}) =>
  planSetup(
    nodes.map((node, index) => ({ ...ready, node: 'abc'[index]!, ...node })),
    request,
    { publicKey: 'key', address: null },
  )
const [off, outdated] = [{ state: 'off' }, { state: 'outdated' }] as const

test.each<[string, Partial<SetupNode>[], SetupRequest, string | null]>([
  ['all nodes are ready', [{}, {}], {}, null],
  [
    'a first installation',
    [off, off],
    {},
    'a: a,b --no-guest-updates --no-guest-inspection --no-guest-tests --no-guest-applications',
  ],
  [
    'an offline node',
    [{ ...off, nodeState: 'offline' }, off],
    {},
    'b: b --no-guest-updates --no-guest-inspection --no-guest-tests --no-guest-applications',
  ],
  ['a node without quorum', [{ ...outdated, nodeState: 'cut-off' }, outdated], {}, 'b: a,b'],
  ['an update, with containers on one node', [{ ...outdated, containerAccess: ['updates'] }, outdated], {}, 'a: a,b'],
  ['an update that must add no node', [off, outdated], { action: 'install', onlyOutdated: true }, 'b: b'],
  ['a key that was deleted on the node', [{}, { problem: 'key-refused: no' }], {}, 'b: b'],
  ['a ticked box', [{}, off], { containerAccess: { updates: true } }, 'a: a,b --guest-updates'],
  ['a node in its own terminal', [outdated, outdated], { node: 'b' }, 'b: b'],
  ['a removal', [{}, off], { action: 'remove' }, 'a: a,b --remove'],
  ['a node that has missed the removal', [off, { postponed: 'remove' }], {}, 'b: b --remove'],
])('the command for %s', (_, nodes, request, expected) => {
  const { terminal } = plan(nodes, request)
  expect(terminal && `${terminal.node}: ${/--nodes (.*)\)$/.exec(terminal.command)?.[1]}`).toBe(expected)
})

test('an update names what it adds to the oldest script', () => {
  const digests = ['65629d7d89af00', '68c41ac7be9b00']
  expect(plan(digests.map((digest) => ({ ...outdated, digest }))).adds.slice(0, 2)).toEqual(['space', 'node-files'])
  expect(plan([off]).adds).toEqual([])
})

test('the history of dispatchers ends with the current one', () => {
  expect(dispatcherHistory.at(-1)?.[0], 'add it with what it adds').toBe(dispatcherDigest.slice(0, 12))
})
