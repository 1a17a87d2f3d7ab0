import type { ClusterReader, PveReader, VotesNow } from '@steward/runbooks'
import { accessReads } from './access.ts'
import {
  readBackupJobs,
  readMembership,
  readNodeQuorum,
  readNotifications,
  readOfflineNodes,
  readQdevice,
  readCorosyncFileVersion,
} from './cluster-reads.ts'
import { readHaGroups, readHaRulesOf } from './guest/node-references.ts'
import { readUsedAddresses } from './guest/used-addresses.ts'
import type { VmidReads } from './guest/vmids.ts'
import { readOwnSettings } from './own-settings.ts'
import { brokenServiceOf } from '../../../pve/readers/rounds/view-rounds.ts'
import { auditorApi, nullIfForbidden, nullIfUnreadable, type ReaderContext, type ReaderView } from './reader-context.ts'
import { readShutdownPolicy } from './shutdown-policy.ts'
import { readAccessNames, readVersionedSettings } from './versioned-settings.ts'

type Quorum = ReturnType<ReaderView['status']>['quorum']
type Sources = { entry: PveReader['entry']; vmids: VmidReads } & Pick<ClusterReader, 'savedWith' | 'changesOf'>

/** The repair of a stopped PVE service cannot wait for that service to list the nodes. */
const nullIfForbiddenOrStopped = (error: unknown): null => (brokenServiceOf(error) ? null : nullIfForbidden(error))

export const clusterReader = (
  { api, asked, cluster, clusterView, may, picture: clusterState, unread }: ReaderContext,
  { entry, vmids, savedWith, changesOf }: Sources,
): ClusterReader => ({
  ...accessReads({ api, asked, cluster }),
  async nodes(options) {
    const polled = [...((await unread()) ?? clusterState()).nodes.values()]
    const lost =
      options?.fresh && polled.length > 1
        ? await asked(() => readOfflineNodes(auditorApi({ api, cluster, may })).catch(nullIfForbiddenOrStopped))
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
    return (await asked(() => readNodeQuorum(auditorApi({ api, cluster, may }), node).catch(nullIfForbidden))) ?? polled
  },
  votes: async () => votesOf(((await unread()) ?? clusterView().status()).quorum),
  membership: () => asked(() => readMembership(api())),
  ownName: () =>
    asked(async () => {
      const { data } = await api().call('clusterStatus', {})
      return data.find((row) => row.type === 'node' && row.local)?.name ?? null
    }),
  sharedVersion: () => asked(() => readCorosyncFileVersion(api())),
  qdevice: () => asked(() => readQdevice(api())),

  freeVmid: () => asked(async () => (await vmids.freeVmids(1))[0] ?? 0),
  freeVmids: (...request) => asked(() => vmids.freeVmids(...request)),
  vmidReferences: (...request) => asked(() => vmids.vmidReferences(...request)),
  vmidRange: () => asked(vmids.vmidRange),
  async storedTags(tags) {
    if (tags === tags.toLowerCase()) return tags
    // Without permission to read the options, PVE's default applies: lower case (pve-guest-common:
    // src/PVE/GuestHelpers.pm).
    const options = await asked(async () => (await api().call('clusterOptions', {})).data).catch(nullIfUnreadable)
    return options?.['tag-style']?.['case-sensitive'] ? tags : tags.toLowerCase()
  },
  pools: () => asked(async () => (await api().call('pools', {})).data.map(({ poolid }) => poolid)),
  usedAddresses: () => asked(() => readUsedAddresses({ api, view: clusterView(), entry })),

  backupJobs: () => asked(() => readBackupJobs(api())),
  notifications: () => asked(() => readNotifications(api())),
  shutdownPolicy: () => asked(() => readShutdownPolicy(api())),
  ownSettings: () => asked(() => readOwnSettings(api())),
  kept: (kind, id) => asked(() => readVersionedSettings(api(), kind, id)),
  haRulesOf: (sid) => asked(() => readHaRulesOf(api(), sid)),
  haGroups: () => asked(() => readHaGroups(api())),
  accessNames: () => asked(() => readAccessNames(api())),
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
