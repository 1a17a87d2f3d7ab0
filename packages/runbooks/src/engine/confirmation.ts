import { PveUnreachable } from '../reader/errors.ts'
import type { Confirmation } from '../step.ts'
import { isCancelled, type RunRecord } from './record.ts'
import { type StepContext, failStep, type StepResult } from './step-end.ts'

/** A grace period after the time to confirm, for the rollback that starts when it runs out. */
const lateSec = 60
/** This many seconds after the time to confirm, a node that was only cut off by the change is reachable again. */
const unreachableSec = 150

/** The deadline for a step's confirmation, in Unix seconds. */
export const confirmationDeadline = ({ since, withinSec }: Confirmation, { steps, startedAt }: RunRecord): number =>
  (steps.find(({ id }) => id === since)?.intent?.at ?? startedAt) + withinSec

/** A scheduled run may start at night, so the verification of its earlier steps replaces the user's confirmation. */
const isUnattended = ({ planned }: RunRecord): boolean => planned !== undefined && planned.until !== null

/** Waits for a step's confirmation. Returns null once the user has confirmed, or if no confirmation is needed. */
export async function awaitConfirmation(context: StepContext): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  if (!step.confirmation || record.confirmed || isUnattended(run)) return null
  if (isCancelled(run)) return { kind: 'cancelled' }
  const { unreachable } = step.confirmation
  const overdueSec = ports.now() - confirmationDeadline(step.confirmation, run)
  try {
    if (await step.isAlreadyDone?.(ports.proof)) return null
    const over = await step.confirmation.over(ports.proof, overdueSec > lateSec)
    return over ? await failStep(context, { ...over, words: null }) : { kind: 'paused', pausedFor: 'confirmation' }
  } catch (error) {
    if (!(error instanceof PveUnreachable) || !unreachable || overdueSec <= unreachableSec) throw error
    return failStep(context, { says: unreachable, doubtful: true, words: null })
  }
}
