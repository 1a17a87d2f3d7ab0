import type { Confirmation } from '../step.ts'
import { PveAway } from './ports.ts'
import { isCancelled, type RunRecord } from './record.ts'
import { type Doing, fail, type StepResult } from './step-end.ts'

/** Allows for what happens at the end of that time. */
const lateSec = 60
/** By then, a node that was only cut off by the change is back. */
const unreachableSec = 150

/** When the time for the answer ends (Unix seconds). */
export const askedUntil = ({ since, withinSec }: Confirmation, { steps, startedAt }: RunRecord): number =>
  (steps.find(({ id }) => id === since)?.intent?.at ?? startedAt) + withinSec

/** A scheduled run may begin at night: the proofs of the steps before have to be enough. */
const isUnattended = ({ planned }: RunRecord): boolean => planned !== undefined && planned.until !== null

/** Null once a person has confirmed it, or if that is not needed. */
export async function askFirst(doing: Doing): Promise<StepResult | null> {
  const { run, step, record, ports } = doing
  if (!step.confirmation || record.confirmed || isUnattended(run)) return null
  if (isCancelled(run)) return { kind: 'cancelled' }
  const { unreachable } = step.confirmation
  const overdueSec = ports.now() - askedUntil(step.confirmation, run)
  try {
    if (await step.isAlreadyDone?.(ports.proof)) return null
    const over = await step.confirmation.over(ports.proof, overdueSec > lateSec)
    return over ? await fail(doing, { ...over, words: null }) : { kind: 'paused', pausedFor: 'confirmation' }
  } catch (error) {
    if (!(error instanceof PveAway) || !unreachable || overdueSec <= unreachableSec) throw error
    return fail(doing, { says: unreachable, doubtful: true, words: null })
  }
}
