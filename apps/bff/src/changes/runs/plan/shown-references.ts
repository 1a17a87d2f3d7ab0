import type { VmidReferences } from '@steward/runbooks'
import type { Clock } from '../../../runtime/clock.ts'
import type { ReferenceCache } from '../reader/read-cache.ts'

const lifeMs = 20_000

/**
 * Finding what refers to a free VMID lists every storage of every node. A plan always does so, and a confirmation that
 * follows at once reuses the result, which only warns. Whether the VMID is still free is read again.
 */
export function createShownReferences(clock: Pick<Clock, 'monotonic'>) {
  const shown = new Map<string, { atMs: number; references: VmidReferences }>()
  return (owner: string, isConfirmation: boolean): ReferenceCache =>
    async (vmids, read) => {
      const atMs = clock.monotonic()
      for (const [key, entry] of shown) if (atMs - entry.atMs >= lifeMs) shown.delete(key)
      const key = JSON.stringify([owner, vmids])
      const held = isConfirmation ? shown.get(key) : undefined
      if (held) return held.references
      const references = await read()
      shown.set(key, { atMs, references })
      return references
    }
}
