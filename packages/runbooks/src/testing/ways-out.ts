import type { RunCheck } from '@steward/contracts'
import { assert } from 'vitest'
import { findRunbook } from '../registry.ts'

/** A declared way out may not apply to every runbook that has the check, and its request must be a valid one. */
export function expectWaysOut(id: string, checks: readonly RunCheck[]): void {
  for (const { level, says, instead, waysOut = [] } of checks) {
    const isOffered = waysOut.some((way) => 'runbook' in way && way.runbook === instead?.runbook)
    assert(!instead || isOffered, `${says.key} names ${instead?.runbook}, but does not offer it`)
    assert(level !== 'block' || waysOut.length > 0, `${says.key} has no way out in ${id}`)
    for (const way of waysOut) {
      if (!('runbook' in way)) continue
      const book = findRunbook(way.runbook)
      assert(
        way.kind === 'form' ? book?.form : book?.input.safeParse(way.input).success,
        `${says.key} offers an invalid ${way.runbook}`,
      )
    }
  }
}
