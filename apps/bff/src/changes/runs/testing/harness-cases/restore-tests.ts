import { testPool } from '@steward/runbooks'
import type { HarnessCase } from '../harness-rig.ts'

/** Without backup jobs, the plan does not depend on the time of day. */
const prepare = [{ type: 'backup-jobs-remove' }, { type: 'pool-add', pool: testPool }]

export const restoreTestCases: readonly HarnessCase[] = [
  { runbook: 'restore-test', scenario: 'healthy', input: { vmid: 101 }, prepare },
  { runbook: 'restore-test', scenario: 'healthy', input: { vmid: 102 }, prepare },
]
