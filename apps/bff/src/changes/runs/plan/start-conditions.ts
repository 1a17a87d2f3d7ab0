import type { RunPlan } from '@steward/contracts'
import { batchRunbookId, serverTraitsOf } from '@steward/runbooks'
import { AppError } from '../../../runtime/app-error.ts'

export const changedSince = (): AppError =>
  new AppError('run-plan-changed', 'Something has changed since this plan was made. Review the new plan.')

export function withOptionalConfirm(plan: RunPlan, children: readonly { plan: RunPlan }[] = []): RunPlan {
  const parts = plan.runbook === batchRunbookId ? children.map((child) => child.plan) : [plan]
  const asking = parts.filter(({ confirm }) => confirm !== null)
  const isOptional = asking.length > 0 && asking.every(({ runbook }) => serverTraitsOf(runbook).isConfirmOptional)
  return isOptional ? { ...plan, isConfirmOptional: true } : plan
}

/** Throws unless the plan that was made now is the one that the user has seen and confirmed. */
export function assertMayStart(plan: RunPlan, { hash, confirm }: { hash: string; confirm: string | undefined }): void {
  if (plan.blocked) throw new AppError('run-blocked', 'A check failed. Review the plan again.')
  if (plan.hash !== hash) throw changedSince()
  if (confirm === undefined && plan.isConfirmOptional) return
  if (plan.confirm !== null && confirm?.trim() !== plan.confirm)
    throw new AppError('run-not-confirmed', `Type "${plan.confirm}" to confirm.`)
}
