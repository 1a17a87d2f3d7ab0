import type { MeterKind, MeterLimits } from '@steward/contracts'

/** The props of a `Meter`, without its label. */
export type MeterAppearance = {
  fraction: number | null
  tone: 'warn' | 'critical' | undefined
  mark: number | undefined
}

/**
 * Colours a meter by the thresholds of its rule. Unlike the rule, it does not wait until the value has lasted, so a full
 * storage never looks fine.
 */
export function meterAppearanceOf(limits: MeterLimits, kind: MeterKind, fraction: number | null): MeterAppearance {
  const { warn = null, critical = null } = limits[kind] ?? {}
  const reaches = (percent: number | null) => percent !== null && fraction !== null && fraction >= percent / 100
  return {
    fraction,
    tone: reaches(critical) ? 'critical' : reaches(warn) ? 'warn' : undefined,
    mark: warn === null ? undefined : warn / 100,
  }
}
