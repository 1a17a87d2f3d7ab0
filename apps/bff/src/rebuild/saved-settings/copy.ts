import type { SettingsCopy } from '@steward/contracts'
import { type InternalRuleInput } from '@steward/diagnostics'
import { isDataDisk, parseDisks } from '@steward/pve-format'
import type { ExternalCopies } from '../../data/own-data/services.ts'
import { runsInContainerEngine } from '../../installation.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { findOwnLocation } from '../../clusters/own-location.ts'
import { emptyInternalInput } from '../../health/problems/rule-inputs.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'

/** After this long, a copy probably lacks guests or disks. */
const outdatedAfterSec = 30 * 86_400

/** `hosts`: the names and addresses of the node and its guests. `since`: when its installation was first seen. */
type Node = { hasSteward: boolean | null; hosts: readonly string[]; since: number }

const isAmong = (hosts: readonly string[], host: string): boolean =>
  hosts.includes(host) || hosts.includes(host.replace(/\..*/, ''))

export function judgeCopy(
  { hasSteward, hosts, since }: Node,
  { share, downloadedAt }: ExternalCopies,
  now: number,
): SettingsCopy {
  const outside = share?.hosts.some((host) => isAmong(hosts, host)) ? null : share
  const newest = Math.max(outside?.at ?? 0, downloadedAt ?? 0)
  const copy = { at: newest > since ? newest : null, share: outside?.location ?? null }
  if (hasSteward === false) return { ...copy, state: 'elsewhere' }
  if (copy.at !== null && now - newest < outdatedAfterSec)
    return { ...copy, state: newest === outside?.at ? 'share' : 'download' }
  return { ...copy, state: hasSteward === null ? 'unknown' : copy.at === null ? 'none' : 'outdated' }
}

function hostsOn(poller: ClusterPoller, node: string): string[] {
  const { guests, nodes } = poller.clusterState()
  const interfaces = poller.gathered().inputs.nodeNetwork.read.get(node)?.value.interfaces ?? []
  return [
    'localhost',
    '127.0.0.1',
    '::1',
    node,
    nodes.get(node)?.address,
    ...interfaces.flatMap(({ cidr, cidr6 }) => [cidr?.split('/')[0], cidr6?.split('/')[0]]),
    ...[...guests.values()]
      .filter((guest) => guest.node === node)
      .flatMap(({ name, addresses }) => [name, ...addresses.map(({ text }) => text)]),
  ].flatMap((host) => host ?? [])
}

/** PVE calls a storage shared even if a node or one of its guests serves it. */
export function findServingNode(
  poller: ClusterPoller,
  storages: readonly (string | null)[],
): string | null | undefined {
  const configs = poller.gathered().inputs.storageConfig.read.get(clusterWideKey)?.value
  if (!configs) return undefined
  const servers = configs.flatMap(({ storage, server }) => (server && storages.includes(storage) ? server : []))
  return (
    [...poller.clusterState().nodes.keys()].find((node) =>
      servers.some((server) => isAmong(hostsOn(poller, node), server)),
    ) ?? null
  )
}

/** The node with Steward's data; null if it is on none, and undefined if that is not known. */
function findDataNode(poller: ClusterPoller): string | null | undefined {
  const { vmid, node } = findOwnLocation(poller)
  const { guests, storages, nodes } = poller.clusterState()
  const configs = poller.gathered().inputs.guestConfigs.read
  // Steward recognises its guest by a network card, which a container engine hides.
  if (node === null) return runsInContainerEngine || (configs.size === 0 && guests.size > 0) ? undefined : null
  const disks = parseDisks(configs.get(String(vmid))?.value.values ?? {}).filter(isDataDisk)
  const isShared = disks.length > 0 && disks.every(({ storage }) => storages.get(`${node}/${storage}`)?.shared)
  return isShared && nodes.size > 1
    ? findServingNode(
        poller,
        disks.map(({ storage }) => storage),
      )
    : node
}

export function settingsCopyOf(cluster: Cluster, node: string, copies: ExternalCopies, now: number): SettingsCopy {
  const poller = cluster.sharedPoller()
  const dataNode = poller ? findDataNode(poller) : undefined
  const hosts = copies.share && poller ? hostsOn(poller, node) : []
  const since = cluster.installations.of(node)?.since ?? 0
  return judgeCopy({ hasSteward: dataNode === undefined ? null : dataNode === node, hosts, since }, copies, now)
}

type Input = InternalRuleInput['settingsCopy']
const inputs = new WeakMap<Cluster, Input>()

/** Of the node that has Steward's data, or may have it. The same object until something changes. */
export function settingsCopyInput(cluster: Cluster | null, copies: ExternalCopies, clock: Clock): Input {
  if (!cluster) return emptyInternalInput.settingsCopy
  const now = unixSeconds(clock)
  const poller = cluster.sharedPoller()
  const dataNode = poller && findDataNode(poller)
  const known = cluster.installations
    .all()
    .find(
      ({ node, savedAt, needsRebuild }) =>
        savedAt !== null && !needsRebuild && (dataNode === undefined ? runsInContainerEngine : node === dataNode),
    )
  const value = known ? { node: known.node, state: settingsCopyOf(cluster, known.node, copies, now).state } : null
  const last = inputs.get(cluster)
  if (last && JSON.stringify(last.value) === JSON.stringify(value)) return last
  const input = { value, readAt: now, call: 'seen by Steward' }
  inputs.set(cluster, input)
  return input
}
