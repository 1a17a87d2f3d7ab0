import * as fc from 'fast-check'

/** Random choices of one trial, the same for the same seed. */
export type SeededRandom = {
  one<Value>(values: readonly Value[]): Value
  chance(share: number): boolean
}

export class NothingToChoose extends Error {}

export async function seededRandom(seed: number): Promise<SeededRandom> {
  const endless = fc.iterator(fc.nat({ max: 999_999 }), { minLength: Infinity })
  const [numbers] = await fc.sample(endless, { seed, numRuns: 1 })
  const number = (): number => numbers?.next().value ?? 0
  return {
    one(values) {
      const value = values[number() % values.length]
      if (value === undefined) throw new NothingToChoose()
      return value
    },
    chance: (share) => number() < share * 1_000_000,
  }
}
