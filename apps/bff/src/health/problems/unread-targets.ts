import type { NodeRow } from '@steward/contracts'
import { disksOf, type MissingInput } from '@steward/diagnostics'
import type { ClusterState } from '@steward/cluster-state'
import { readingDefinitions, type ReadingName, type ReadingScope } from '../../pve/readers/reading-definitions.ts'
import type { ReadingSet } from '../../pve/readers/reading-store.ts'
import type { RoundResults } from '../../pve/readers/round-results.ts'
import { backupServers } from '../../backups/readers/broken-backups.ts'
import { outdatedConfigs } from '../../pve/readers/rounds/config-round.ts'
import { backupStorages } from '../../backups/readers/newest-backups.ts'
import { possiblyFrozenVms } from '../../pve/readers/rounds/reading-rounds.ts'

export const notReadYet: MissingInput = { reason: 'not-read-yet', message: 'not read yet' }

/**
 * The guests, nodes or storages that are missing from a reading set, each with the reason, so that a rule can say how
 * many it could not check. Of templates only the configuration is read, and of removed nodes nothing.
 */
export function findUnreadTargets(
  name: ReadingName,
  gathered: RoundResults,
  clusterState: ClusterState,
): Map<string, MissingInput> {
  const readingSet = gathered.inputs[name]
  const unread = new Map<string, MissingInput>()
  const note = (key: string, why: MissingInput) => {
    if (!readingSet.read.has(key) && !readingSet.missing.has(key)) unread.set(key, why)
  }
  const { per } = readingDefinitions[name]
  const storages = storagesPer(per, clusterState)
  if (storages) {
    for (const [storage, row] of storages)
      note(storage, row ? notReadYet : { reason: 'read-failed', message: `${storage} is not available` })
  } else if (per === 'guest') {
    for (const guest of clusterState.guests.values())
      if (!guest.template || name === 'guestConfigs') note(guest.id, whyUnread(clusterState.nodes.get(guest.node)))
    if (name === 'guestConfigs')
      for (const id of outdatedConfigs(clusterState, gathered)) if (readingSet.read.has(id)) unread.set(id, notReadYet)
  } else if (per !== 'some-guests')
    for (const node of clusterState.nodes.values()) if (!node.ghost) note(node.name, whyUnread(node))
  return unread
}

/** Deleted guests and removed nodes and storages: readings of them no longer count. */
export function findRemovedTargets(name: ReadingName, readingSet: ReadingSet, clusterState: ClusterState): Set<string> {
  const { guests, nodes } = clusterState
  const { per } = readingDefinitions[name]
  const servers = storagesPer(per, clusterState)
  const perGuest = per === 'guest' || per === 'some-guests'
  const isThere = (id: string) => servers?.has(id) ?? (perGuest ? guests.has(id) : nodes.get(id)?.ghost === false)
  return new Set([...readingSet.read.keys(), ...readingSet.missing.keys()].filter((id) => !isThere(id)))
}

const storagesPer = (per: ReadingScope, clusterState: ClusterState) =>
  per === 'backup-server' ? backupServers(clusterState) : per === 'backup-storage' ? backupStorages(clusterState) : null

const whyUnread = (node: NodeRow | undefined): MissingInput =>
  node !== undefined && node.state === 'offline'
    ? { reason: 'read-failed', message: `${node.name} does not answer` }
    : notReadYet

/** Whether a reading set is empty because there is nothing to read. */
export function isNothingToRead(name: ReadingName, gathered: RoundResults, clusterState: ClusterState): boolean {
  if (name === 'qemuAnswers') return possiblyFrozenVms(clusterState).length === 0
  if (name === 'agents' && gathered.agentEnabled.size > 0) return false
  const deciding = readingDefinitions[name].per === 'some-guests' ? 'guestConfigs' : name
  if (findUnreadTargets(deciding, gathered, clusterState).size > 0) return false
  return name !== 'cloudInit' || !hasCloudInit(gathered)
}

function hasCloudInit({ inputs: store }: RoundResults): boolean {
  for (const { value } of store.guestConfigs.read.values())
    if (value.values['template'] !== '1' && disksOf(value).some(({ role }) => role === 'cloudinit')) return true
  return false
}
