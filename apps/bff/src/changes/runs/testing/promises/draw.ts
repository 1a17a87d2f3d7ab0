import fc from 'fast-check'

/** Random choices of one trial, the same for the same seed. */
export type SeededRandom = {
  one<Value>(values: readonly Value[]): Value
  chance(share: number): boolean
}

export class NothingToChoose extends Error {}

export function seededRandom(seed: number): SeededRandom {
  const next = fc.sample(fc.infiniteStream(fc.nat({ max: 999_999 })), { seed, numRuns: 1 })[0]?.[Symbol.iterator]()
  const number = (): number => next?.next().value ?? 0
  return {
    one(values) {
      const value = values[number() % values.length]
      if (value === undefined) throw new NothingToChoose()
      return value
    },
    chance: (share) => number() < share * 1_000_000,
  }
}
