import type { ClusterReader, PveReader, VotesNow } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import {
  readCorosyncFileVersion,
  readMembership,
  readNodeQuorum,
  readOfflineNodes,
  readQdevice,
} from './cluster-reads.ts'
import { readHaGroups, readHaRulesOf } from './guest/node-references.ts'
import { readUsedAddresses } from './guest/used-addresses.ts'
import type { VmidReads } from './guest/vmids.ts'
import { brokenServiceOf } from '../../../pve/readers/rounds/view-rounds.ts'
import { auditorApi, nullIfForbidden, nullIfCallFails, type ReaderContext, type ReaderView } from './reader-context.ts'

type Quorum = ReturnType<ReaderView['status']>['quorum']
type Sources = { entry: PveReader['entry']; vmids: VmidReads } & Pick<
  ClusterReader,
  'leftovers' | 'savedWith' | 'changesOf'
>

/** The repair of a stopped PVE service cannot wait for that service to list the nodes. */
const nullIfForbiddenOrStopped = (error: unknown): null => (brokenServiceOf(error) ? null : nullIfForbidden(error))

export const clusterReader = (
  { api, cluster, clusterView, may, clusterState, unread, fetchData }: ReaderContext,
  { entry, vmids, leftovers, savedWith, changesOf }: Sources,
): ClusterReader => ({
  readingToken: async () => cluster.record?.token?.split('=')[0] ?? null,
  async nodes(options) {
    // PVE lists them in another order each time, which would make a plan with a step for each one count as changed.
    const polled = [...((await unread()) ?? clusterState()).nodes.values()].toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    )
    const lost =
      options?.fresh && polled.length > 1
        ? await readOfflineNodes(auditorApi({ api, cluster, may })).catch(nullIfForbiddenOrStopped)
        : null
    return polled.map((node) => ({
      name: node.name,
      ...reachOf(lost?.includes(node.name) ? null : node),
      memoryFree: node.memory === null || node.memoryMax === null ? null : node.memoryMax - node.memory,
      cpus: node.cpuMax,
      version: node.version,
      maintenance: node.maintenance,
      hvm: node.hvm,
      memoryMax: node.memoryMax,
    }))
  },
  async quorate(node, options) {
    const { quorum } = (await unread()) ?? clusterView().status()
    const polled = quorateOf(quorum, node)
    if (!polled || !options?.fresh || quorum.state === 'single-node') return polled
    return (await readNodeQuorum(auditorApi({ api, cluster, may }), node).catch(nullIfForbidden)) ?? polled
  },
  votes: async () => votesOf(((await unread()) ?? clusterView().status()).quorum),
  membership: async () => readMembership(api()),
  async ownName() {
    const data = await fetchData('clusterStatus')
    return data.find((row) => row.type === 'node' && row.local)?.name ?? null
  },
  sharedVersion: async () => readCorosyncFileVersion(api()),
  qdevice: async () => readQdevice(api()),

  freeVmid: async () => (await vmids.freeVmids(1))[0] ?? 0,
  freeVmids: vmids.freeVmids,
  vmidReferences: vmids.vmidReferences,
  vmidRange: vmids.vmidRange,
  vmidRefusal: vmids.vmidRefusal,
  async storedTags(tags) {
    if (tags === tags.toLowerCase()) return tags
    // Without permission to read the options, PVE's default applies: lower case (pve-guest-common:
    // src/PVE/GuestHelpers.pm).
    const options = await fetchData('clusterOptions').catch(nullIfCallFails)
    return options?.['tag-style']?.['case-sensitive'] ? tags : tags.toLowerCase()
  },
  pools: async () => (await fetchData('pools')).map(({ poolid }) => poolid),
  usedAddresses: async () => readUsedAddresses({ api, view: clusterView(), entry }),

  haRulesOf: async (sid) => readHaRulesOf(api(), sid),
  haGroups: async () => readHaGroups(api()),
  leftovers,
  savedWith,
  changesOf,
})

/**
 * Whether there is quorum, judged from the views of all nodes. In a split cluster each side has its own view, so that
 * of the given node counts.
 */
function quorateOf({ state, views }: Quorum, node?: string): boolean | null {
  if (state === 'split') return views.find((view) => view.node === node)?.quorate ?? null
  return state === 'quorate' || state === 'single-node' ? true : state === 'lost' ? false : null
}

export function votesOf({ state, present, needed, votes }: Quorum): VotesNow | null {
  if (state === 'unknown') return null
  if (state === 'single-node') return { present: 1, needed: null, ofNode: {} }
  return present === null || needed === null
    ? null
    : { present, needed, ofNode: Object.fromEntries(votes.map((vote) => [vote.node, vote.votes])) }
}
