import type { PlannedAction } from '@steward/contracts'

/** The kind of a plan, for its heading. Manual steps decide it first. API calls alone go without saying. */
export function planKind(steps: readonly { act: PlannedAction }[]) {
  const acts = steps.map(({ act }) => act)
  const byHand = acts.some((act) => act.kind === 'person' || (act.kind === 'shell' && act.by === 'hand'))
  const hasCalls = acts.some(({ kind }) => kind === 'pve')
  if (byHand) return hasCalls ? 'run:planBoth' : 'run:planHand'
  if (!acts.some(({ kind }) => kind === 'shell')) return null
  return hasCalls ? 'run:planMixed' : 'run:planSsh'
}
