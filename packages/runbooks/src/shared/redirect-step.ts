import type { CallTarget } from '../acts.ts'
import type { Step } from '../step.ts'

export const redirectAct = (act: Step['act'], at: CallTarget): Step['act'] =>
  act?.kind === 'pve' ? { ...act, at } : act

/** Redirects a step to another PVE, with everything that it reads and sends. */
export function redirectStep(step: Step, at: CallTarget): Step {
  const { confirmation, outputs, undo, targetState: stake, leavesGuest: leaves } = step
  return {
    ...step,
    act: redirectAct(step.act, at),
    isAlreadyDone: async (pve) => (await step.isAlreadyDone?.(await pve.at(at))) ?? false,
    guard: async (pve) => (await step.guard?.(await pve.at(at))) ?? null,
    capture: async (pve) => (await step.capture?.(await pve.at(at))) ?? null,
    ...(leaves && { leavesGuest: { ...leaves, is: async (pve) => leaves.is(await pve.at(at)) } }),
    ...(stake && { targetState: { ...stake, now: async (pve) => stake.now(await pve.at(at)) } }),
    ...(confirmation && {
      confirmation: { ...confirmation, over: async (pve, late) => confirmation.over(await pve.at(at), late) },
    }),
    abortReason: async (pve) => (await step.abortReason?.(await pve.at(at))) ?? null,
    retry: async (end, pve, before) => (await step.retry?.(end, await pve.at(at), before)) ?? null,
    // Without `isUnchanged`, the undo's `verify` decides whether anything has changed.
    ...('isUnchanged' in step && { isUnchanged: async (pve) => (await step.isUnchanged?.(await pve.at(at))) ?? false }),
    verify: async (pve, before) => step.verify(await pve.at(at), before),
    ...(outputs?.volume && {
      outputs: { volume: async (pve, upid) => (await outputs.volume?.(await pve.at(at), upid)) ?? '' },
    }),
    ...(typeof undo === 'object' &&
      'act' in undo && {
        undo: {
          ...undo,
          act: (before) => redirectAct(undo.act(before), at),
          verify: async (pve, before) => undo.verify(await pve.at(at), before),
        },
      }),
  }
}
