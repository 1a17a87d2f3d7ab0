import type { RunPlan } from '@steward/contracts'

/** A change that destroys data, offers a save point first or updates an application is only confirmed on the plan's page. */
export const needsFullPlan = ({ impact, saves, application }: RunPlan): boolean =>
  impact.data === 'lost' || impact.data === 'if-alive' || saves !== undefined || application !== undefined
