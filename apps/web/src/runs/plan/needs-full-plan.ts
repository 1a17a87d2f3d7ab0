import type { RunPlan } from '@steward/contracts'

/** A change that destroys data, or offers a save point first, is only confirmed on the plan's page. */
export const needsFullPlan = ({ impact, saves }: RunPlan): boolean =>
  impact.data === 'lost' || impact.data === 'if-alive' || saves !== undefined
