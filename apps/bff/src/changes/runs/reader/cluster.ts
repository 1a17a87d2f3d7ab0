import type { ClusterReader, PveReader, VotesNow } from '@steward/runbooks'
import {
  readCorosyncFileVersion,
  readMembership,
  readNodeQuorum,
  readNotifications,
  readOfflineNodes,
  readQdevice,
} from './cluster-reads.ts'
import { readHaGroups, readHaRulesOf } from './guest/node-references.ts'
import { readUsedAddresses } from './guest/used-addresses.ts'
import type { VmidReads } from './guest/vmids.ts'
import { readOwnSettings } from './own-settings.ts'
import { brokenServiceOf } from '../../../pve/readers/rounds/view-rounds.ts'
import { auditorApi, nullIfForbidden, nullIfUnreadable, type ReaderContext, type ReaderView } from './reader-context.ts'
import { readShutdownPolicy } from './shutdown-policy.ts'

type Quorum = ReturnType<ReaderView['status']>['quorum']
type Sources = { entry: PveReader['entry']; vmids: VmidReads } & Pick<ClusterReader, 'savedWith' | 'changesOf'>

/** The repair of a stopped PVE service cannot wait for that service to list the nodes. */
const nullIfForbiddenOrStopped = (error: unknown): null => (brokenServiceOf(error) ? null : nullIfForbidden(error))

export const clusterReader = (
  { api, translateErrors, cluster, clusterView, may, clusterState, unread, fetchData }: ReaderContext,
  { entry, vmids, savedWith, changesOf }: Sources,
): ClusterReader => ({
  readingToken: async () => cluster.record?.token?.split('=')[0] ?? null,
  privilegesOf: async (userid, path) =>
    Object.keys((await fetchData('accessPermissions', { userid, path }))[path] ?? {}),
  async nodes(options) {
    const polled = [...((await unread()) ?? clusterState()).nodes.values()]
    const lost =
      options?.fresh && polled.length > 1
        ? await translateErrors(() =>
            readOfflineNodes(auditorApi({ api, cluster, may })).catch(nullIfForbiddenOrStopped),
          )
        : null
    return polled.map((node) => ({
      name: node.name,
      online: node.state === 'online' && !lost?.includes(node.name),
      memoryFree: node.memory === null || node.memoryMax === null ? null : node.memoryMax - node.memory,
      cpus: node.cpuMax,
      version: node.version,
      maintenance: node.maintenance,
      hvm: node.hvm,
    }))
  },
  async quorate(node, options) {
    const { quorum } = (await unread()) ?? clusterView().status()
    const polled = quorateOf(quorum, node)
    if (!polled || !options?.fresh || quorum.state === 'single-node') return polled
    return (
      (await translateErrors(() => readNodeQuorum(auditorApi({ api, cluster, may }), node).catch(nullIfForbidden))) ??
      polled
    )
  },
  votes: async () => votesOf(((await unread()) ?? clusterView().status()).quorum),
  membership: () => translateErrors(() => readMembership(api())),
  async ownName() {
    const data = await fetchData('clusterStatus')
    return data.find((row) => row.type === 'node' && row.local)?.name ?? null
  },
  sharedVersion: () => translateErrors(() => readCorosyncFileVersion(api())),
  qdevice: () => translateErrors(() => readQdevice(api())),

  freeVmid: () => translateErrors(async () => (await vmids.freeVmids(1))[0] ?? 0),
  freeVmids: (...request) => translateErrors(() => vmids.freeVmids(...request)),
  vmidReferences: (...request) => translateErrors(() => vmids.vmidReferences(...request)),
  vmidRange: () => translateErrors(vmids.vmidRange),
  async storedTags(tags) {
    if (tags === tags.toLowerCase()) return tags
    // Without permission to read the options, PVE's default applies: lower case (pve-guest-common:
    // src/PVE/GuestHelpers.pm).
    const options = await translateErrors(async () => (await api().call('clusterOptions', {})).data).catch(
      nullIfUnreadable,
    )
    return options?.['tag-style']?.['case-sensitive'] ? tags : tags.toLowerCase()
  },
  pools: async () => (await fetchData('pools')).map(({ poolid }) => poolid),
  usedAddresses: () => translateErrors(() => readUsedAddresses({ api, view: clusterView(), entry })),

  notifications: () => translateErrors(() => readNotifications(api())),
  shutdownPolicy: () => translateErrors(() => readShutdownPolicy(api())),
  ownSettings: () => translateErrors(() => readOwnSettings(api())),
  haRulesOf: (sid) => translateErrors(() => readHaRulesOf(api(), sid)),
  haGroups: () => translateErrors(() => readHaGroups(api())),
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

function votesOf({ state, present, needed, votes }: Quorum): VotesNow | null {
  if (state === 'unknown') return null
  if (state === 'single-node') return { present: 1, needed: null, ofNode: {} }
  return present === null || needed === null
    ? null
    : { present, needed, ofNode: Object.fromEntries(votes.map((vote) => [vote.node, vote.votes])) }
}
