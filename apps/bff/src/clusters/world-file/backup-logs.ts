import type { TaskRow } from '@steward/contracts'
import { isCancelled } from '../../backups/results/task-results.ts'
import type { RoundResults } from '../../pve/readers/round-results.ts'
import type { Anonymizer } from './anonymizer.ts'
import type { WorldEntry } from './guests.ts'

/** Only the log has a backup task's storage and results, so a log with nothing else is written for it. */
export function backupLogOf(
  { id, node }: TaskRow,
  { backupRuns, backupRecords }: RoundResults,
  names: Anonymizer,
): WorldEntry {
  const log = backupRecords.get(id) ?? backupRuns.read.get(node)?.value.find(({ upid }) => upid === id)?.log
  if (!log) return {}
  const { storage, results } = log
  return {
    log: [
      ...(storage === null
        ? []
        : [`INFO: starting new backup job: vzdump --storage ${names.name('storage', storage)}`]),
      ...results.map(({ vmid, isOk, line }) =>
        isOk
          ? `INFO: Finished Backup of VM ${vmid}`
          : `ERROR: Backup of VM ${vmid} failed${isCancelled(line) ? ' - interrupted by signal' : ''}`,
      ),
    ],
  }
}
