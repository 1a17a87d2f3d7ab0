import type { Runbook, ReadingsUpgrade } from './define-runbook.ts'
import type { Json } from './text.ts'

/** The earlier form of a type, in which the fields `Added` may be missing. */
export type WithOptional<Value, Added extends keyof Value> = Omit<Value, Added> & Partial<Pick<Value, Added>>

/**
 * `Runbook.stored` for readings that only gained fields. Stored values are kept. A default must mean "not read": null,
 * or an empty list that leads to no check and no step.
 */
export const upgradeWithDefaults = <Readings extends object>(
  version: number,
  defaults: NoInfer<Partial<Readings>>,
): ReadingsUpgrade<unknown, Readings> => ({ version, upgrade: (old: Readings) => ({ ...defaults, ...old }) })

export const readingsVersionOf = (book: Pick<Runbook, 'stored'> | null): number => book?.stored?.version ?? 1

/** Converts readings of any earlier version to the runbook's current one. */
export function upgradeReadings(
  { stored }: Pick<Runbook, 'stored'>,
  readings: Json,
  from: { version: number; input: unknown },
): Json {
  if (!stored || readings === null || from.version >= stored.version) return readings
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the runbook knows its earlier types
  return stored.upgrade(readings as never, from)
}
