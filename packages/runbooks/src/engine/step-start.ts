import type { TranslatableMessage } from '@steward/contracts'
import type { Act } from '../acts.ts'
import { ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { wouldOverwriteLaterEdit } from './changed-since.ts'
import type { EnginePorts } from './ports.ts'
import { isCancelled, mayHaveChanged, type RunRecord, wasSent } from './record.ts'
import { completeStep, type StepContext, failStep, type StepResult, undoDefinitionOf } from './step-end.ts'
import { hasRemains, recordTargetState, targetChangedReason } from './target-state.ts'
import { transitionStep } from './step-transition.ts'

const firstWriteWithinSec = 12 * 3600

/** Runs all checks before a write. Returns the step's result if the write is not to be sent, otherwise null. */
export async function prepareWrite(context: StepContext, act: Act): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  if (isCancelled(run)) return { kind: 'cancelled' }
  transitionStep(record, { kind: 'prepare', at: ports.now() })
  const replaced = await ports.replacedGuest(run, act)
  if (replaced) return failStep(context, { says: replaced, words: null, doubtful: false })
  if (step.provenByTask && (await hasRemains(context)))
    return failStep(context, { says: say('engine.remains'), words: null, doubtful: false })
  if (await isAlready(step, ports)) {
    // PVE's error from an earlier try no longer describes this step.
    transitionStep(record, { kind: 'message', words: null })
    await completeStep(context, 'skipped')
    return { kind: 'go-on' }
  }
  const pauseReason = ports.gate(run, act)
  if (pauseReason) return { kind: 'paused', pausedFor: pauseReason }
  // If the step creates a guest, its guard checks instead whether the VMID is free.
  const other = step.createsGuest ? null : await targetChangedReason(context)
  const refusal = other ?? (await guardOf(step, ports)) ?? tooOld(run, ports.now())
  if (refusal) return failStep(context, { says: refusal, words: null, doubtful: false })
  // As a doubtful failure, this waits for the user instead of rolling back.
  if (await wouldOverwriteLaterEdit(context))
    return failStep(context, { says: say('engine.edited-since'), words: null, doubtful: true })
  // The incomplete result of an earlier try is not the state to return to.
  if (!mayHaveChanged(record) || !undoDefinitionOf(step))
    transitionStep(record, { kind: 'former-state-read', before: (await step.capture?.(ports.pve)) ?? null })
  if (!mayHaveChanged(record))
    transitionStep(record, { kind: 'verified-beforehand', passed: await standsAlready(context) })
  await recordTargetState(context)
  return checkBeforeSending(context, act)
}

async function standsAlready({ step, record, ports }: StepContext): Promise<boolean> {
  if (step.provenByTask) return false
  try {
    return (await step.verify(ports.pve, record.before)) === null
  } catch (error) {
    // An object that only this step creates may not be readable before.
    if (error instanceof ReadRefused) return false
    throw error
  }
}

/** A run that waited long before its first write needs a new confirmation: the user may no longer want it. */
const tooOld = (run: RunRecord, now: number): TranslatableMessage | null =>
  now - run.startedAt > firstWriteWithinSec && !run.steps.some(wasSent) ? say('engine.too-old') : null

/** The last check before a write is sent, repeated because the reads before it may have taken a while. */
export function checkBeforeSending({ run, ports }: StepContext, act: Act): StepResult | null {
  if (isCancelled(run)) return { kind: 'cancelled' }
  const pauseReason = ports.gate(run, act)
  return pauseReason ? { kind: 'paused', pausedFor: pauseReason } : null
}

/**
 * Whether the step is already done. A cached list may still show the former state, and skipping the step because of it
 * would leave the work undone.
 */
async function isAlready(step: Step, { pve, proof }: EnginePorts): Promise<boolean> {
  if (!(await step.isAlreadyDone?.(pve))) return false
  return pve === proof || ((await step.isAlreadyDone?.(proof)) ?? false)
}

/** Runs the step's guard. A cached list may lack what an earlier step has just done, which must not fail this step. */
async function guardOf(step: Step, { pve, proof }: EnginePorts): Promise<TranslatableMessage | null> {
  const refusal = (await step.guard?.(pve)) ?? null
  return refusal === null || pve === proof ? refusal : ((await step.guard?.(proof)) ?? null)
}
