import type { RunPlan } from '@steward/contracts'
import { AppError } from '../../../runtime/app-error.ts'
import { inEnglish } from '../english-messages.ts'
import { isIgnoredFieldBlock } from './ignored-fields/checks.ts'

export const changedSince = (): AppError =>
  new AppError('run-plan-changed', 'Something has changed since this plan was made. Review the new plan.')

/** A client does not see the plan that a start or an export makes, so the error names the field. */
export function refuseIgnoredLimit({ checks }: RunPlan): void {
  const check = checks.find(isIgnoredFieldBlock)
  if (check) throw new AppError('run-blocked', inEnglish(check.says))
}

/** Throws unless the plan that was made now is the one that the user has seen and confirmed. */
export function assertMayStart(plan: RunPlan, { hash, confirm }: { hash: string; confirm: string | undefined }): void {
  refuseIgnoredLimit(plan)
  if (plan.blocked) throw new AppError('run-blocked', 'A check failed. Review the plan again.')
  if (plan.hash !== hash) throw changedSince()
  if (plan.confirm !== null && confirm?.trim() !== plan.confirm)
    throw new AppError('run-not-confirmed', `Type "${plan.confirm}" to confirm.`)
}
