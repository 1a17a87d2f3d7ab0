import type { GuestBackup } from '@steward/contracts'
import { parseGuestConfigFile, type ConfigValues } from '@steward/pve-format'
import { isStorageActive } from '@steward/verdicts'
import { daySec } from '../../runtime/clock.ts'
import { forbiddenRetryMs } from '../../pve/readers/scheduler/backoff.ts'
import type { PollingRound, RoundContext } from '../../pve/readers/scheduler/round.ts'
import { isNodeReadable } from '../../pve/readers/sources/node-views.ts'

const maxCreations = 500
/** Turns can be many seconds apart, and until the last one a guest's backups are split between two owners. */
const archivesPerTurn = 10

/** Reads when containers were created, on nodes where one has backups. */
export const containerCreationsRound: PollingRound = {
  id: 'containerCreations',
  section: null,
  everySec: { watched: daySec, idle: daySec },
  slow: true,
  last: true,
  refusedRetryMs: forbiddenRetryMs * 15,
  targets({ clusterState: { guests, nodes, tasks }, gathered }) {
    const names = new Set<string>()
    for (const { kind, vmid, node } of guests.values())
      if (kind === 'lxc' && gathered.backups.hasBackups(vmid)) names.add(node)
    const ends = new Map<string, number>()
    for (const { type, node, endedAt } of tasks.values())
      if (type === 'vzcreate' && endedAt !== null) ends.set(node, Math.max(endedAt, ends.get(node) ?? 0))
    return [...names]
      .filter((id) => isNodeReadable(nodes.get(id)))
      .map((id) => (ends.has(id) ? { id, due: String(ends.get(id)) } : { id }))
  },
  async read({ id: node }, { api, signal, gathered }) {
    const { data } = await api.call('nodeTasks', { node, typefilter: 'vzcreate', limit: maxCreations }, { signal })
    const created = data
      .filter(({ status = '' }) => /^(?:OK|WARNINGS)/.test(status))
      .toSorted((a, b) => a.starttime - b.starttime)
    gathered.backups.setContainerCreations(node, new Map(created.map(({ id, starttime }) => [Number(id), starttime])))
  },
}

/** Reads the configuration in each archive that may be of a former guest, once. */
export const archivedConfigsRound: PollingRound = {
  id: 'archivedConfigs',
  section: null,
  everySec: { watched: 60, idle: 60 },
  slow: true,
  last: true,
  refusedRetryMs: forbiddenRetryMs * 15,
  targets: ({ gathered }) =>
    gathered.backups.archivesToOpen().map(({ vmid, volid }) => ({ id: String(vmid), due: volid })),
  async read({ id }, context) {
    for (let opened = 0; opened < archivesPerTurn; opened += 1) {
      const backup = context.gathered.backups.archivesToOpen().find(({ vmid }) => String(vmid) === id)
      if (!backup) return
      await openArchive(backup, context)
    }
  },
}

async function openArchive(backup: GuestBackup, { api, backupViewerOf, clusterState, signal, gathered }: RoundContext) {
  const { node, storage, volid: volume } = backup
  let config: ConfigValues | null = null
  try {
    // A call to a storage that is off would hang.
    const row = clusterState.storages.get(`${node}/${storage}`)
    if (!row || !isStorageActive(row)) return
    const { data } = await (backupViewerOf(storage) ?? api).call('backupConfig', { node, volume }, { signal })
    config = parseGuestConfigFile(data)
  } finally {
    gathered.backups.setArchivedConfig(backup, config)
  }
}
