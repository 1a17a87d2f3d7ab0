import { isSettingEnabled, parseDisks, type ConfigValues } from '@steward/pve-format'
import { PveError, type CallReply, type PveApi } from '@steward/pve-client'
import { guestsStoppedByTasks } from '@steward/cluster-state'
import type { GuestRow, QuorumView } from '@steward/contracts'
import type {
  ClusterPartition,
  ConfiguredDisk,
  ConfiguredGuest,
  GuestNow,
  NodeLiveness,
  ReplicaNow,
} from '@steward/runbooks'
import { lastKnownConfig } from '../../../pve/readers/round-results.ts'
import { readGuestConfigSummaries } from '../../../backups/readers/job-volumes.ts'
import type { ReaderView } from './reader-context.ts'
import { isReinstalled, type Address } from './reinstalled.ts'

/** The timeout for probing a node: longer than a running node needs, and short enough for a waiting user. */
const aliveMs = 5000

/**
 * Whether a node is on, according to the cluster and the node itself. `silent` leaves this open: no program can
 * distinguish a node that is off from one without network.
 */
export async function readNodeLiveness(
  api: PveApi,
  node: string,
  views: readonly QuorumView[],
  endpoints: readonly (Address & { node: string | null })[] = [],
): Promise<NodeLiveness> {
  const { data } = await askAbout(api, node, views)
  if (data.some((row) => row.type === 'node' && row.name === node && row.online)) return 'online'
  try {
    await api.call('version', {}, { via: node, timeoutMs: aliveMs, evenIfPaused: true })
    return 'answers'
  } catch (error) {
    if (!(error instanceof PveError)) throw error
    const address = endpoints.find((endpoint) => endpoint.node === node)
    const member = data.find((row) => row.type === 'node' && row.online)?.name
    const isUnrecognized = error.kind.startsWith('certificate') || error.kind === 'unauthorized'
    if (isUnrecognized && address && member !== undefined && (await isReinstalled(api, address, member)))
      return 'reinstalled'
    const isSilent = error.status === null && !error.kind.startsWith('certificate')
    return isSilent && !views.some((view) => view.node === node && isOn(view)) ? 'silent' : 'answers'
  }
}

/** A node that is cut off calls itself online, so another one is asked. */
async function askAbout(api: PveApi, node: string, views: readonly QuorumView[]) {
  const others = views.filter((view) => view.node !== node && view.online !== null)
  const isCutOff = views.some((view) => view.node === node && view.quorate === false)
  const other = isCutOff ? (others.find(({ quorate }) => quorate) ?? others[0]) : undefined
  return api.call('clusterStatus', {}, other ? { via: other.node } : {})
}

/** The machine accepts connections, although the services behind them may not work: without pmxcfs they all wait. */
const isOn = ({ notAsked }: QuorumView): boolean =>
  notAsked === 'silent' || notAsked === 'no-file-system' || notAsked === 'no-daemon'

/**
 * The cluster as one node sees it; only that node is queried. The HA manager shows whether it has quorum, because
 * `/cluster/status` keeps its old response after `pvecm expected` (docs/dev/pve-behaviour.md §6.4).
 */
export async function readClusterPartition(api: PveApi, node: string): Promise<ClusterPartition | null> {
  const there = { via: node, timeoutMs: aliveMs, evenIfPaused: true }
  try {
    const [status, ha, votes] = await Promise.all([
      api.call('clusterStatus', {}, there),
      api.call('clusterHaStatus', {}, there),
      api.call('clusterConfigNodes', {}, there),
    ])
    return {
      quorate: ha.data.some((row) => row.type === 'quorum' && row.quorate),
      // PVE lists the members in a different order each time, but a command for a user must not change.
      members: votes.data
        .map((row) => ({ node: row.node, votes: row.quorum_votes ?? 1 }))
        .toSorted((a, b) => (a.node < b.node ? -1 : 1)),
      online: status.data.filter((row) => row.type === 'node' && row.online).map(({ name }) => name),
      ha: ha.data.flatMap((row) =>
        row.type === 'service' && row.node !== undefined && row.state !== 'ignored'
          ? [{ sid: row.sid ?? row.id, node: row.node }]
          : [],
      ),
    }
  } catch (error) {
    if (error instanceof PveError && error.status === null) return null
    throw error
  }
}

/** The volumes in a configuration, without a cloud-init drive, which is created again at each start. */
export const disksOfConfig = (values: ConfigValues): ConfiguredDisk[] =>
  parseDisks(values)
    .filter(({ role, volume }) => role !== 'cloudinit' && role !== 'unused' && volume !== 'none' && volume !== '')
    .map(({ key, volume, role }) => ({ key, volid: volume, cdrom: role === 'cdrom' }))

/** A guest's data in the cluster file system, also available while its node does not answer. */
export const readConfiguredGuest = async (
  api: PveApi,
  view: ReaderView,
  vmid: number,
): Promise<ConfiguredGuest | null> =>
  markDuplicateName(view, (await readFiledWhere(api, view, (row) => row.vmid === vmid))[0] ?? null)

/** Marks a guest if another one has the same name. Guests that the user may not see do not count. */
export function markDuplicateName<Found extends Pick<GuestNow, 'vmid' | 'name' | 'namesake'>>(
  { poller, view }: ReaderView,
  guest: Found | null,
): Found | null {
  const isOther = (row: GuestRow) => row.name === guest?.name && row.vmid !== guest.vmid
  const others = guest ? [...poller.clusterState().guests.values()].filter(isOther) : []
  return guest && others.some((row) => view.access.row.guests(row) !== null) ? { ...guest, namesake: true } : guest
}

export const readGuestsConfiguredOn = (api: PveApi, view: ReaderView, node: string): Promise<ConfiguredGuest[]> =>
  readFiledWhere(api, view, (row) => row.node === node)

export const readGuestsConfiguredElsewhere = (
  api: PveApi,
  view: ReaderView,
  node: string,
): Promise<ConfiguredGuest[]> => readFiledWhere(api, view, (row) => row.node !== node)

/**
 * Whether a guest was running when its node was lost. If that is not known, its start at boot decides. PVE itself calls
 * all of them "unknown" after five minutes.
 */
export function ranBeforeNodeLoss(row: GuestRow | undefined, startsAtBoot: boolean | undefined): boolean | null {
  if (row?.lostWithNode) return true
  if (!row || row.rawState === 'unknown') return startsAtBoot ?? null
  // A backup starts the process of a guest that is off.
  return row.rawState !== 'stopped' && row.rawState !== 'prelaunch'
}

/**
 * Determines whether guests were running, taking their tasks into account. PVE shows a guest as running for up to ten
 * seconds after its end, and permanently if its node is lost meanwhile.
 */
export function createWasRunningLookup(poller: ReaderView['poller']): (id: string) => boolean | null {
  const { guests, tasks } = poller.clusterState()
  // A stop on a former node is outdated, and the start on the lost node may be missing from the list.
  const stopped = guestsStoppedByTasks(
    [...tasks.values()].filter(({ subject, node }) => guests.get(subject)?.node === node),
  )
  const { guestConfigs } = poller.gathered()
  return (id) => (stopped.has(id) ? false : ranBeforeNodeLoss(guests.get(id), guestConfigs.get(id)?.startsAtBoot))
}

type Resource = CallReply<'clusterResources'>[number]

async function readFiledWhere(
  api: PveApi,
  view: ReaderView,
  isWanted: (row: Resource) => boolean,
): Promise<ConfiguredGuest[]> {
  const [{ data }, filed] = await Promise.all([
    api.call('clusterResources', { type: 'vm' }),
    readGuestConfigSummaries(api),
  ])
  const ran = createWasRunningLookup(view.poller)
  return data.flatMap((row) => {
    const { vmid, node, type } = row
    if (!isWanted(row) || vmid === undefined || !node || (type !== 'qemu' && type !== 'lxc')) return []
    const known = view.poller.clusterState().guests.get(String(vmid))
    const last = lastKnownConfig(view.poller.gathered(), String(vmid))
    const media = last ? disksOfConfig(last) : null
    const { name = null, disks } = filed.get(vmid) ?? {}
    return {
      vmid,
      kind: type,
      node,
      name: row.name ?? known?.name ?? name ?? String(vmid),
      lock: row.lock ?? null,
      // PVE takes this from its statistics, which expire for an offline node.
      template: row.template === undefined ? (known?.template ?? false) : row.template === 1,
      memory: row.maxmem ?? known?.memoryMax ?? 0,
      tags: row.tags ?? '',
      ha: { managed: row.hastate !== undefined && row.hastate !== 'ignored', state: row.hastate ?? null },
      disks: disks ? [...disks, ...(media ?? []).filter(({ cdrom }) => cdrom)] : media,
      ran: ran(String(vmid)),
      isProtected: isSettingEnabled(last ?? {}, 'protection'),
    }
  })
}

/** Replication jobs by guest. Only the guest's own node knows their progress, so the last known state is used. */
export async function readReplicas(api: PveApi, view: ReaderView): Promise<Map<number, ReplicaNow[]>> {
  const { data } = await api.call('clusterReplication', {})
  const last = [...view.poller.gathered().inputs.nodeReplication.read.values()].flatMap(({ value }) => value)
  const jobs = data.map(({ id, guest, target }) => ({
    guest,
    job: id,
    target,
    syncedAt: last.find((job) => job.id === id)?.last_sync || null,
  }))
  return Map.groupBy(jobs, ({ guest }) => guest)
}
