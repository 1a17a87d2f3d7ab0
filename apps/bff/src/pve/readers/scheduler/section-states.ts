import type { SectionStatus, SectionName } from '@steward/contracts'

export type SectionState = SectionStatus & {
  failures: number
  nextAtMs: number
  /** When the last reading ended well; null after a failure, which has its own wait. */
  doneAtMs: number | null
  /** The endpoint that answered last. */
  via: string | null
}

/** Tracks when each section of the cluster state was read, when it is read next, and why it failed. */
export function createSectionStates(names: readonly SectionName[]) {
  const states = new Map<SectionName, SectionState>(
    names.map((section) => [
      section,
      { part: section, readAt: null, error: null, failures: 0, nextAtMs: 0, doneAtMs: null, via: null },
    ]),
  )
  function of(section: SectionName): SectionState {
    const state = states.get(section)
    if (!state) throw new Error(`no such section: ${section}`)
    return state
  }
  return {
    of,
    all: () => [...states.values()],
    readBy(section: SectionName, atMs: number) {
      of(section).nextAtMs = Math.min(of(section).nextAtMs, atMs)
    },
  }
}

export type SectionStates = ReturnType<typeof createSectionStates>
