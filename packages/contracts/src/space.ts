import type { SpaceProposal, SpaceReport } from './replies/space.ts'

/** The bytes that these proposals gain, and the used share afterwards. Not exact if the gain of one is unknown. */
export function forecastUsage(
  { used, free }: Pick<SpaceReport, 'used' | 'free'>,
  chosen: readonly Pick<SpaceProposal, 'gain' | 'addsCapacity'>[],
): { gain: number; share: number; isExact: boolean } {
  const total = (isAdded: boolean) =>
    chosen.reduce((sum, { gain, addsCapacity }) => sum + (addsCapacity === isAdded ? (gain ?? 0) : 0), 0)
  const [added, freed] = [total(true), Math.min(used, total(false))]
  return {
    gain: added + freed,
    share: (used - freed) / (used + free + added || 1),
    isExact: chosen.every(({ gain }) => gain !== null),
  }
}
