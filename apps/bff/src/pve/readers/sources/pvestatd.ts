import type { StorageRow } from '@steward/contracts'
import { isServiceDown, type PvestatdStatus } from '@steward/diagnostics'
import { PveError } from '@steward/pve-client'
import { isStorageMeasured } from '@steward/verdicts'
import { clusterWideKey, recordReading } from '../reading-store.ts'
import type { RoundResults } from '../round-results.ts'
import { CallPausedError } from '../scheduler/hang-guard.ts'
import type { RoundContext, PollTarget } from '../scheduler/round.ts'
import { probeStorage } from '../storages/probe.ts'
import { isNodeReadable } from './node-views.ts'

export const readableNodes = (context: RoundContext) =>
  [...context.clusterState.nodes.values()]
    .filter((node) => isNodeReadable(node) && node.unknown !== 'no-right')
    .map((node) => node.name)

/**
 * When pvestatd last wrote, taken from the uptime in its metrics: exact to the second however rarely they are read. 0
 * while the node is unknown.
 */
export function pvestatdLastWroteAt(node: string, { clusterState }: RoundContext): number {
  const motion = clusterState.memory.nodes.get(node)
  return motion ? motion.startedAt + motion.uptime : 0
}

/**
 * For how long a node had not written when its metrics were read. Measured at that moment: by now, each healthy node
 * may have written again.
 */
export const pvestatdSilenceSec = (node: string, context: RoundContext): number =>
  context.readAt - pvestatdLastWroteAt(node, context)

/** Longer than one pvestatd interval plus two polls. */
const certainAfterSec = 25

/**
 * After five minutes without metrics PVE calls a node unknown. The node is still on, and may still wait for the same
 * storage.
 */
const nodesThatMayWait = (context: RoundContext) => [
  ...readableNodes(context),
  ...[...context.clusterState.nodes.values()]
    .filter(({ state, unknown }) => state === 'unknown' && unknown === 'statistics-stalled')
    .map(({ name }) => name),
]

/** pvestatd writes every 10 s. If all nodes are silent, something else may be wrong, so it takes longer to be certain. */
function silentNodes(context: RoundContext): string[] {
  const newest = Math.max(
    ...[...context.clusterState.memory.nodes.keys()].map((node) => pvestatdLastWroteAt(node, context)),
  )
  // A node that is only late may write at any moment, so it comes after one that has fallen silent.
  const certainly = (node: string) => Math.min(context.nowSec() - pvestatdLastWroteAt(node, context), certainAfterSec)
  const isLate = (node: string) =>
    newest > pvestatdLastWroteAt(node, context) && pvestatdSilenceSec(node, context) >= 12
  return nodesThatMayWait(context)
    .filter((node) => pvestatdLastWroteAt(node, context) > 0)
    .filter((node) => certainly(node) >= certainAfterSec || isLate(node))
    .toSorted((a, b) => certainly(b) - certainly(a) || (a < b ? -1 : 1))
}

const knownOf = ({ gathered }: RoundContext) => gathered.inputs.pvestatd.read.get(clusterWideKey)?.value ?? []

export const pvestatdCalls = 'GET /nodes/…/services/pvestatd/state, …/storage/…/status'

/** After a restart, a hanging storage would otherwise seem to be gone until its nodes have been checked again. */
export function restoreHangingStorages(
  { inputs }: RoundResults,
  saved: Iterable<Pick<StorageRow, 'node' | 'storage' | 'fault'>>,
  readAt: number,
): void {
  const value = [...saved].flatMap(({ node, storage, fault }) =>
    fault?.reason === 'hangs' ? [{ node, runs: true, waitsFor: [storage] }] : [],
  )
  if (value.length > 0) recordReading(inputs.pvestatd, clusterWideKey, { value, readAt, call: pvestatdCalls })
}

export function stalledPvestatdTargets(context: RoundContext): PollTarget[] {
  const isSilent = silentNodes(context).length > 0 || knownOf(context).length > 0
  return isSilent ? [{ id: clusterWideKey, due: 'silent' }] : [{ id: clusterWideKey }]
}

/**
 * Whether the API works at all: without the cluster file system every call takes seconds. The call names its node, so
 * that another one forwards it if Steward has no address for this one.
 */
const answers = (node: string, { api, signal }: RoundContext) =>
  api.call('nodeTime', { node }, { signal, answerMs: 3000 }).then(
    () => true,
    () => false,
  )

/** `blocked`: pvestatd runs, but no storage can be asked, because an earlier call that names none hangs on the node. */
type Silence = PvestatdStatus | 'blocked' | null

/** Earlier results stay while their nodes are silent. */
export async function readPvestatd(_: string, context: RoundContext): Promise<readonly PvestatdStatus[]> {
  const silent = silentNodes(context)
  const known: PvestatdStatus[] = []
  for (const status of knownOf(context))
    if (silent.includes(status.node) || (await stillHangs(status, context))) known.push(status)
  const checked = await checkSilentNodes(
    silent.filter((node) => !known.some((entry) => entry.node === node)),
    context,
  )
  const found = [...known, ...[...checked.values()].filter((silence) => silence !== null && silence !== 'blocked')]
  // Silence and a hanging call are what such a storage causes on the others.
  const hanging = [...new Set(found.flatMap(({ waitsFor }) => waitsFor))]
  const blocked = [...checked].flatMap(([node, silence]) => {
    const waitsFor = hanging.filter((storage) => context.clusterState.storages.get(`${node}/${storage}`)?.shared)
    return silence === 'blocked' && waitsFor.length > 0 ? { node, runs: true, waitsFor } : []
  })
  return [...found, ...blocked]
}

/**
 * Checks the first node that can be asked, however many are silent. If it waits for a storage, the other silent ones are
 * checked at once, because they probably wait for the same one.
 */
async function checkSilentNodes(nodes: readonly string[], context: RoundContext): Promise<Map<string, Silence>> {
  const checked = new Map<string, Silence>()
  const check = async (node: string) => {
    const silence = await whySilent(node, context)
    checked.set(node, silence)
    return silence
  }
  for (const [at, node] of nodes.entries()) {
    const silence = await check(node)
    if (silence === 'blocked') continue
    // One that fails has its own turn later.
    if (silence?.runs) await Promise.allSettled(nodes.slice(at + 1).map(check))
    break
  }
  return checked
}

/**
 * pvestatd also goes on when it has given up on a storage, which PVE then lists as available for five more minutes. So
 * a probe decides whether the storage is back, offline, or still silent.
 */
async function stillHangs({ node, waitsFor: [storage] }: PvestatdStatus, context: RoundContext): Promise<boolean> {
  const { api, signal, gathered } = context
  if (storage === undefined || !readableNodes(context).includes(node)) return false
  try {
    gathered.storageChecks.noteProbe(`${node}/${storage}`, await probeStorage(api, { node, storage }, { signal }))
    return false
  } catch (error) {
    if (error instanceof CallPausedError) return error.storage === storage
    return error instanceof PveError && error.kind === 'timeout'
  }
}

/**
 * Finds why a node's metrics have stalled: pvestatd has stopped, or waits for a storage. Storages are queried one by
 * one, up to the first that hangs.
 */
async function whySilent(node: string, context: RoundContext): Promise<Silence> {
  const { api, signal } = context
  const [{ data }, hanging] = await Promise.all([
    api.call('nodeServiceState', { node, service: 'pvestatd' }, { signal }),
    hangingStorage(node, context).catch(orEarlierCall),
  ])
  if (isServiceDown(data)) return { node, runs: false, waitsFor: [] }
  // No storage of a node is asked while an earlier call hangs there, but that call may already name the one.
  const storage = hanging instanceof CallPausedError ? hanging.storage : hanging
  if (storage === undefined) return 'blocked'
  return storage === null ? null : { node, runs: true, waitsFor: [storage] }
}

function orEarlierCall(error: unknown): CallPausedError {
  if (error instanceof CallPausedError) return error
  throw error
}

const storageMs = 2000

/**
 * A busy node is late with everything. One of its own storages must answer in time before a shared one is blamed, and
 * the shared ones get as much more time as that one took.
 */
async function hangingStorage(node: string, context: RoundContext): Promise<string | null> {
  const rows = [...context.clusterState.storages.values()].filter((row) => row.node === node)
  const own = rows.find((row) => !row.shared && isStorageMeasured(row))
  const ownMs = own ? await tookMs({ node, storage: own.storage, answerMs: storageMs }, context) : 0
  if (typeof ownMs !== 'number') return null
  for (const { storage } of rows.filter((row) => row.shared)) {
    const ending = await tookMs({ node, storage, answerMs: storageMs + ownMs * 4 }, context)
    if (ending === 'silent') return (await answers(node, context)) ? storage : null
    if (ending === 'refused') return null
  }
  return null
}

type Ask = { node: string; storage: string; answerMs: number }

/**
 * The status call would ask every storage of the node. Listing the content of a type that does not exist opens only
 * this one (docs/dev/pve-behaviour.md §8.2).
 */
const tookMs = ({ answerMs, ...place }: Ask, { api, signal }: RoundContext) =>
  api.call('storageContent', { ...place, content: 'none' }, { signal, answerMs }).then(
    ({ ms }) => ms,
    (error: unknown) => {
      if (error instanceof CallPausedError) throw error
      return error instanceof PveError && error.kind === 'timeout' ? 'silent' : 'refused'
    },
  )
