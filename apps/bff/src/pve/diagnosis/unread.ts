import type { NodeRow } from '@steward/contracts'
import { disksOf, type Missing } from '@steward/diagnostics'
import type { ClusterState } from '@steward/cluster-state'
import type { Gathered } from '../readers/gathered.ts'
import { readingDefinitions, type ReadingName, type ReadingScope } from '../readers/reading-definitions.ts'
import type { ReadingSet } from '../readers/reading-store.ts'
import { backupServers } from '../readers/rounds/broken-backups.ts'
import { outdatedConfigs } from '../readers/rounds/config-round.ts'
import { backupStorages } from '../readers/rounds/newest-backups.ts'
import { silentMachines } from '../readers/rounds/reading-rounds.ts'

export const notRead: Missing = { reason: 'not-read-yet', message: 'not read yet' }

/**
 * The guests, nodes or storages that are missing from a reading set, each with the reason, so that a rule can say how
 * many it could not check. Templates have no configuration that a rule needs, and removed nodes have none at all.
 */
export function unreadOf(name: ReadingName, gathered: Gathered, clusterState: ClusterState): Map<string, Missing> {
  const readingSet = gathered.facts[name]
  const unread = new Map<string, Missing>()
  const note = (key: string, why: Missing) => {
    if (!readingSet.read.has(key) && !readingSet.missing.has(key)) unread.set(key, why)
  }
  const { per } = readingDefinitions[name]
  const storages = storagesPer(per, clusterState)
  if (storages) {
    for (const [storage, row] of storages)
      note(storage, row ? notRead : { reason: 'read-failed', message: `${storage} is not available` })
  } else if (per === 'guest') {
    for (const guest of clusterState.guests.values())
      if (!guest.template) note(guest.id, whyUnread(clusterState.nodes.get(guest.node)))
    if (name === 'guestConfigs')
      for (const id of outdatedConfigs(clusterState, gathered)) if (readingSet.read.has(id)) unread.set(id, notRead)
  } else if (per !== 'some-guests')
    for (const node of clusterState.nodes.values()) if (!node.ghost) note(node.name, whyUnread(node))
  return unread
}

/** Deleted guests and removed nodes and storages: readings of them no longer count. */
export function goneFrom(name: ReadingName, readingSet: ReadingSet, clusterState: ClusterState): Set<string> {
  const { guests, nodes } = clusterState
  const { per } = readingDefinitions[name]
  const servers = storagesPer(per, clusterState)
  const perGuest = per === 'guest' || per === 'some-guests'
  const isThere = (id: string) => servers?.has(id) ?? (perGuest ? guests.has(id) : nodes.get(id)?.ghost === false)
  return new Set([...readingSet.read.keys(), ...readingSet.missing.keys()].filter((id) => !isThere(id)))
}

const storagesPer = (per: ReadingScope, clusterState: ClusterState) =>
  per === 'backup-server' ? backupServers(clusterState) : per === 'backup-storage' ? backupStorages(clusterState) : null

const whyUnread = (node: NodeRow | undefined): Missing =>
  node !== undefined && node.state === 'offline'
    ? { reason: 'read-failed', message: `${node.name} does not answer` }
    : notRead

/** Whether a reading set is empty because there is nothing to read. */
export function isNothingToRead(name: ReadingName, gathered: Gathered, clusterState: ClusterState): boolean {
  if (name === 'qemuAnswers') return silentMachines(clusterState).length === 0
  if (unreadOf(readingDefinitions[name].per === 'some-guests' ? 'guestConfigs' : name, gathered, clusterState).size > 0)
    return false
  if (name === 'agents') return gathered.agentEnabled.size === 0
  return name !== 'cloudInit' || !hasCloudInit(gathered)
}

function hasCloudInit({ facts: store }: Gathered): boolean {
  for (const { value } of store.guestConfigs.read.values())
    if (disksOf(value).some(({ role }) => role === 'cloudinit')) return true
  return false
}
