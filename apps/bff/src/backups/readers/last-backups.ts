import type { LastBackup } from '@steward/contracts'
import type { ClusterState } from '@steward/cluster-state'
import { isGoodBackupEntry, isMissingInput } from '@steward/diagnostics'
import { backupResultsOf, type BackupResults } from '../results/backup-results.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import type { FinishedBackupTask, RoundResults } from '../../pve/readers/round-results.ts'
import { backupStorages } from './newest-backups.ts'

/** Everything that is known about the backups of one VMID. */
export type BackupEvidence = {
  /** The time of its newest archive. */
  archivedAt: number | null
  /** When all backup storages had been listed; null if one has not been. */
  listedAt: number | null
  runs: readonly (Pick<FinishedBackupTask, 'startedAt' | 'at'> & { isOk: boolean })[]
  /** The result from before Steward was restarted. */
  stored: LastBackup | null
  /** Earlier backups belong to a former guest with this VMID. */
  since: number
  /** Whether the verdicts have a failure for the guest; null until the tasks have been read. */
  hasFailure: boolean | null
  /** When its damaged archives were taken. */
  damagedAt?: readonly number[]
}

/** Archives are the better evidence, but the reading token does not see them. */
export function lastBackupOf({
  archivedAt,
  listedAt,
  runs,
  stored,
  since,
  hasFailure,
  damagedAt = [],
}: BackupEvidence): LastBackup | null {
  const own = runs.filter(({ startedAt }) => startedAt >= since).toSorted((a, b) => b.at - a.at)
  const archived = archivedAt !== null && archivedAt >= since ? archivedAt : 0
  const damagedRuns = own.filter((run) => damagedAt.some((time) => time >= run.startedAt && time <= run.at))
  const good = own.find((run) => run.isOk && !damagedRuns.includes(run))
  // The archive of a task that ended before the listing has been removed since, or is damaged.
  const isUnlisted = good !== undefined && archived < good.startedAt && good.at >= (listedAt ?? 0)
  const storedAt = stored?.at ?? 0
  const isStoredDamaged = [...damagedAt, ...damagedRuns.map((run) => run.at)].includes(storedAt)
  const remembered = listedAt === null && storedAt >= since && !isStoredDamaged ? storedAt : 0
  const at = Math.max(archived, isUnlisted ? good.at : 0, remembered)
  const failed = hasFailure ?? (storedAt >= since && !!stored?.failed)
  return at === 0 && !failed && listedAt === null ? null : { at: at === 0 ? null : at, failed }
}

type Deps = {
  gathered: RoundResults
  clusterState: () => ClusterState
  restored: ClusterState | undefined
  since: (vmid: string) => number
}

/** The last backup of each guest. A result stays the same object until new tasks or archives have been read. */
export function createLastBackups({
  gathered,
  clusterState,
  restored,
  since,
}: Deps): (vmid: string) => LastBackup | null {
  const { inputs: store } = gathered
  const stored = new Map([...(restored?.guests.values() ?? [])].map(({ id, lastBackup }) => [id, lastBackup]))
  const results = new Map<string, { since: number; backup: LastBackup | null }>()
  let judged: BackupResults | null = null
  let configVersion = 0
  let archives = new Map<string, number>()
  let listing: { storages: unknown; at: number | null } = { storages: null, at: null }

  function update(): BackupResults {
    const current = backupResultsOf(gathered, clusterState())
    const { storages } = clusterState()
    if (current === judged && storages === listing.storages && store.storageConfig.version === configVersion)
      return current
    const times = [...backupStorages({ storages }).keys()].map((id) => store.newestBackups.read.get(id)?.readAt ?? 0)
    // An account that sees no backup storage may only lack the permission.
    const at = times.length === 0 || times.includes(0) ? null : Math.min(...times)
    const isOutdated = current !== judged || store.storageConfig.version !== configVersion
    if (isOutdated || at !== listing.at) results.clear()
    if (isOutdated) archives = newestArchives(gathered)
    configVersion = store.storageConfig.version
    judged = current
    listing = { storages, at }
    return current
  }

  return (vmid) => {
    const { tasks, failures, ruleInput } = update()
    const from = since(vmid)
    const known = results.get(vmid)
    if (known?.since === from) return known.backup
    const backup = lastBackupOf({
      archivedAt: archives.get(vmid) ?? null,
      listedAt: listing.at,
      runs: (tasks.byGuest.get(vmid) ?? []).filter(({ storage }) => !isStorageRemoved(storage, gathered)),
      hasFailure: failures.has(vmid) || (isMissingInput(ruleInput) ? null : false),
      stored: stored.get(vmid) ?? null,
      since: from,
      damagedAt: gathered.backups
        .decidingArchives(Number(vmid))
        .flatMap(({ isGood, takenAt }) => (isGood ? [] : takenAt)),
    })
    results.set(vmid, { since: from, backup })
    return backup
  }
}

/** The backups of a removed storage cannot be restored, although their files may still exist. */
export function isStorageRemoved(storage: string | null, { inputs }: RoundResults): boolean {
  const all = inputs.storageConfig.read.get(clusterWideKey)?.value
  return storage !== null && all !== undefined && !all.some((config) => config.storage === storage)
}

function newestArchives(gathered: RoundResults): Map<string, number> {
  const archives = new Map<string, number>()
  for (const [id, { value }] of gathered.inputs.newestBackups.read)
    for (const { vmid, takenAt } of isStorageRemoved(id.replace(/.*\//, ''), gathered)
      ? []
      : value.filter(isGoodBackupEntry))
      archives.set(String(vmid), Math.max(takenAt, archives.get(String(vmid)) ?? 0))
  return archives
}
