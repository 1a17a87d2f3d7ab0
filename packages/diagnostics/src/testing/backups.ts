import type { BackupFailure, RuleInput } from '../engine/rule-input.ts'
import { guest, now, testReading } from './inputs.ts'

export const failedTask = { upid: 'UPID:1', node: 'alder', error: 'job errors', line: 'No space left on device' }

/** The guests shop (101) and wiki (102), with failures that default to one of shop in the job `nightly`. */
export function backupInputs(
  changes: readonly Partial<BackupFailure>[],
  more: Partial<RuleInput['backupResults']['value']> = {},
): Pick<RuleInput, 'guests' | 'backupResults'> {
  const usual: BackupFailure = { vmid: '101', job: 'nightly', cause: 'failed', since: now, at: now, task: failedTask }
  const failures = changes.map((change) => ({ ...usual, ...change }))
  return {
    guests: testReading([guest(101, { name: 'shop' }), guest(102, { name: 'wiki' })]),
    backupResults: testReading({
      failures,
      aborted: [],
      defaultStorages: new Map(),
      backedUp: new Set<string>(),
      ...more,
    }),
  }
}
