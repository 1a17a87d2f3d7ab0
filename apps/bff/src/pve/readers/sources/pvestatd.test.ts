import { noEndpoint, PveError } from '@steward/pve-client'
import { buildClusterState, emptyClusterState, type ClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { clusterWideKey } from '../reading-store.ts'
import { emptyRoundResults } from '../round-results.ts'
import { CallPausedError } from '../scheduler/hang-guard.ts'
import type { RoundContext } from '../scheduler/round.ts'
import { roundContext } from '../testing/round-context.ts'
import { readPvestatd, restoreHangingStorages, stalledPvestatdTargets } from './pvestatd.ts'

type Reading = { at: number; uptimes: { alder: number; birch: number } }

/**
 * Two nodes with a storage of their own and two shared ones, after two readings of their metrics. `took`: how long each
 * storage takes to answer (milliseconds). `blocked`: a node on which an earlier call hangs. Steward only has alder's
 * address.
 */
function contextAfter(first: Reading, last: Reading, took: Record<string, number> = {}, blocked = ''): RoundContext {
  const gathered = emptyRoundResults()
  const nothing = { status: null, tasks: null, ha: null, configNodes: null, qdevice: null }
  const resources = (uptimes: Record<string, number>) => [
    ...Object.entries(uptimes).map(([node, uptime]) => ({
      id: `node/${node}`,
      type: 'node' as const,
      node,
      status: 'online',
      uptime,
    })),
    ...Object.keys(uptimes).flatMap((node) =>
      ['nas', 'tank', 'local'].map((storage) => ({
        id: `storage/${node}/${storage}`,
        type: 'storage' as const,
        node,
        storage,
        status: 'available',
        shared: storage === 'local' ? 0 : 1,
      })),
    ),
  ]
  const read = ({ at, uptimes }: Reading, before: ClusterState) =>
    buildClusterState({ now: at, resources: resources(uptimes), ...nothing, ...gathered, answers: [] }, before)
  const clusterState = read(last, read(first, emptyClusterState))
  async function call(name: string, args: { node?: string; storage?: string }, { answerMs = 8000, via = 'alder' }) {
    if (via !== 'alder') throw new PveError({ kind: 'unreachable', reason: noEndpoint, call: name, path: '/x' })
    if (args.storage && args.node === blocked)
      throw new CallPausedError({ node: blocked, about: 'storage', at: 0, tries: 1, movedAt: null })
    const ms = took[args.storage ?? ''] ?? 10
    if (ms > answerMs)
      throw new PveError({ kind: 'timeout', reason: 'no answer', call: name, path: '/x', retryable: true })
    return { data: name === 'nodeServiceState' ? { state: 'running' } : [], ms }
  }
  return roundContext(call, { nowSec: () => last.at + 4, clusterState, readAt: last.at, gathered })
}

/** Alder has been silent for 15 seconds. */
const lookAt = (took: Record<string, number>) =>
  readPvestatd(
    clusterWideKey,
    contextAfter(
      { at: 10_000, uptimes: { alder: 5000, birch: 5000 } },
      { at: 10_015, uptimes: { alder: 5000, birch: 5015 } },
      took,
    ),
  )

test('a node that writes every ten seconds is not called silent between two readings', () => {
  const healthy = contextAfter(
    { at: 10_000, uptimes: { alder: 5000, birch: 4995 } },
    { at: 10_009, uptimes: { alder: 5000, birch: 5005 } },
  )
  expect(stalledPvestatdTargets(healthy)).toEqual([{ id: clusterWideKey }])
})

const never = Infinity

test('names the storage that pvestatd waits for', async () => {
  expect(await lookAt({ tank: never })).toEqual([{ node: 'alder', runs: true, waitsFor: ['tank'] }])
  expect(await lookAt({ local: 1000, tank: never })).toEqual([{ node: 'alder', runs: true, waitsFor: ['tank'] }])
  expect(await lookAt({})).toEqual([])
})

test.each([
  [{ nas: never }, '', ['alder nas', 'birch nas']],
  [{ nas: never }, 'alder', ['alder nas', 'birch nas']],
  [{ nas: never }, 'birch', ['alder nas', 'birch nas']],
  [{}, 'alder', []],
])(
  'with all nodes silent, storages that take %o and a hanging call on "%s", one reading finds %j',
  async (took, blocked, expected) => {
    const uptimes = { alder: 5000, birch: 5000 }
    const context = contextAfter({ at: 10_000, uptimes }, { at: 10_030, uptimes }, took, blocked)
    const found = await readPvestatd(clusterWideKey, context)
    expect(found.map(({ node, waitsFor }) => `${node} ${waitsFor.join()}`).toSorted()).toEqual(expected)
  },
)

test('blames no shared storage on a node whose own storages are late too', async () => {
  expect(await lookAt({ local: 3000, nas: 3000, tank: 3000 })).toEqual([])
  expect(await lookAt({ local: 900, nas: 3000, tank: 3000 })).toEqual([])
})

test.each([
  ['hangs', [{ node: 'alder', runs: true, waitsFor: ['nas'] }]],
  ['inactive', undefined],
] as const)('a saved storage fault "%s" restores the reading %j', (reason, expected) => {
  const gathered = emptyRoundResults()
  restoreHangingStorages(gathered, [{ node: 'alder', storage: 'nas', fault: { reason, since: 1, error: null } }], 5)
  expect(gathered.inputs.pvestatd.read.get(clusterWideKey)?.value).toEqual(expected)
})
