import type { RunReply } from '@steward/contracts'
import { RepairButtons, useTaskExplanation } from '../../../repairs/index.ts'

/** The first repair for the cause of a run's failed task. */
export function FailureRepair({ run }: { run: RunReply }) {
  const upid = run.steps.find(({ state }) => state === 'failed')?.upid ?? null
  const [repair] = useTaskExplanation(upid).data?.repairs ?? []
  // The run's own suggestions know what the user was trying to do.
  return repair && run.next.length === 0 ? <RepairButtons repairs={[repair]} name="" variant="primary" /> : null
}
