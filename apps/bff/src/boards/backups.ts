import { notInBackup } from '@steward/pve-format'
import type { JobVerdict } from '@steward/verdicts'
import { backupResultsOf } from '../backups/results/backup-results.ts'
import type { ReadingsSource } from '../pve/readers/cluster-poller.ts'

/** `okAt`: the time of the last successful backup, if that holds all of the data. */
type TileBackupStatus = { okAt: number | null }
type BackupJobStatus = TileBackupStatus & { state: 'works' | 'broken' | 'off' | 'unknown' }
export type ClusterBackupStatus = {
  guests: Pick<ReadonlyMap<string, TileBackupStatus>, 'get'>
  jobs: Pick<ReadonlyMap<string, BackupJobStatus>, 'get'>
}

/** A cluster's backups; null if they are not known. */
export type BackupWatch = (cluster: string) => ClusterBackupStatus | null

/** Readings older than this could hide a missed nightly backup. */
const freshSec = 3 * 3600
/** A job with many guests takes hours, and may have to wait for another. */
const lateSec = 12 * 3600

export function backupStatusOf(poller: ReadingsSource | null, now: number): ClusterBackupStatus | null {
  if (!poller || Math.abs(now - (poller.readAt() ?? 0)) > freshSec) return null
  const state = poller.clusterState()
  // For a household, a safety copy is one of its photos, and those are often in a folder that backups leave out.
  function isWhole(vmid: string): boolean {
    const config = poller?.gathered().inputs.guestConfigs.read.get(vmid)
    return config !== undefined && notInBackup(config.value.values).length === 0
  }
  return {
    guests: { get: (vmid) => ({ okAt: isWhole(vmid) ? (state.guests.get(vmid)?.lastBackup?.at ?? null) : null }) },
    jobs: {
      get(id) {
        const verdict = backupResultsOf(poller.gathered(), state).jobs.get(id)
        const status = verdict && toJobStatus(verdict, now)
        return status && ([...verdict.targets.keys()].every(isWhole) ? status : { ...status, okAt: null })
      },
    },
  }
}

function toJobStatus({ state, targets }: JobVerdict, now: number): BackupJobStatus {
  const due = [...targets.values()].filter(({ reason }) => reason !== 'not-due-yet')
  const okAt = oldestLastBackupAt(due.map(({ deliveredAt }) => ({ okAt: deliveredAt })))
  if (state === 'paused') return { state: 'off', okAt }
  if (state === 'failed' || state === 'missing') return { state: 'broken', okAt }
  const isLate = due.some(({ reason, since }) => reason === 'under-way' && now - (since ?? now) > lateSec)
  return { state: state === 'unknown' || okAt === null || isLate ? 'unknown' : 'works', okAt }
}

/** The time of the oldest last backup of several objects; null if one of them has none. */
export function oldestLastBackupAt(backups: readonly { okAt: number | null }[]): number | null {
  const times = backups.map(({ okAt }) => okAt ?? 0)
  return times.length === 0 || times.includes(0) ? null : Math.min(...times)
}
