import type { PartFacts, PartName } from '@steward/contracts'

export type PartState = PartFacts & {
  failures: number
  nextAtMs: number
  /** When the last reading ended well; null after a failure, which has its own wait. */
  doneAtMs: number | null
  /** The endpoint that answered last. */
  via: string | null
}

/** When each part of the picture was read, is read next, and why it could not be. */
export function createPartStates(names: readonly PartName[]) {
  const states = new Map<PartName, PartState>(
    names.map((part) => [
      part,
      { part, readAt: null, error: null, failures: 0, nextAtMs: 0, doneAtMs: null, via: null },
    ]),
  )
  function of(part: PartName): PartState {
    const state = states.get(part)
    if (!state) throw new Error(`no such part: ${part}`)
    return state
  }
  return {
    of,
    all: () => [...states.values()],
    readBy(part: PartName, atMs: number) {
      of(part).nextAtMs = Math.min(of(part).nextAtMs, atMs)
    },
  }
}

export type PartStates = ReturnType<typeof createPartStates>
