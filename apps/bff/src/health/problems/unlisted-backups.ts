import type { DiagnosisStatus } from '@steward/contracts'
import { rules } from '@steward/diagnostics'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { backupStorages } from '../../backups/readers/newest-backups.ts'

const part = 'newestBackups'
const dependentRules = rules.filter(({ needs }) =>
  needs.some((name) => name === part || name === 'brokenBackups'),
).length

/**
 * Adds the backups that nobody can list now. Their rules still have the last list, which says nothing about damage or
 * loss since then.
 */
export function withUnlistedBackups(
  status: DiagnosisStatus,
  poller: Pick<ClusterPoller, 'clusterState' | 'gathered'>,
  canList: (storage: string) => boolean,
): DiagnosisStatus {
  const { inputs, listedByReader } = poller.gathered()
  const { read, missing } = inputs[part]
  const unlisted = [...backupStorages(poller.clusterState())].flatMap(([id, row]) =>
    row && (read.has(id) || missing.has(id)) && !listedByReader.has(row.storage) && !canList(row.storage) ? id : [],
  )
  if (unlisted.length === 0) return status
  const since = Math.min(...unlisted.map((id) => read.get(id)?.readAt ?? 0))
  const entry = { part, reason: 'needs-sign-in', message: '', rules: dependentRules, ...(since > 0 && { since }) }
  return { ...status, unchecked: [...status.unchecked.filter((other) => other.part !== part), entry] }
}
