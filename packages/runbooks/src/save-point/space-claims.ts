import { takesSpace, type Effect, type SpaceUse, type TakesSpace } from '../effect.ts'
import type { PveReader } from '../pve-reader.ts'
import type { WithOptional } from '../stored-readings.ts'

/**
 * The most that snapshots can take on a storage. `place`: its node, unless it is shared. `node` and `use` are null
 * if they were not read.
 */
export type SpaceClaim = {
  storage: string
  place: string | null
  bytes: number
  node: string | null
  use: SpaceUse | null
}

export const upgradeSpaceClaim = (old: WithOptional<SpaceClaim, 'node' | 'use'>): SpaceClaim => ({
  node: null,
  use: null,
  ...old,
})

/** One claim for each storage: a shared one counts the guests of all nodes together. */
export async function spaceClaimsOf(effects: readonly Effect[], pve: PveReader): Promise<SpaceClaim[]> {
  const spaces = effects.filter((effect) => effect.kind === 'takes-space')
  const claims = new Map<string, SpaceClaim>()
  for (const [node, own] of Map.groupBy(spaces, (space) => space.node)) {
    const shared = new Set((await pve.storage.on(node)).flatMap((row) => (row.shared ? [row.storage] : [])))
    for (const { storage, use, bytes } of own) {
      const place = shared.has(storage) ? null : node
      const key = `${place}/${storage}/${use}`
      const claim = claims.get(key) ?? { storage, place, node, use, bytes: 0 }
      claims.set(key, { ...claim, bytes: claim.bytes + (bytes ?? 0) })
    }
  }
  return [...claims.values()]
}

export const spaceEffectsOf = (claims: readonly SpaceClaim[]): TakesSpace[] =>
  claims.flatMap(({ node, storage, use, bytes }) => (node && use ? [takesSpace({ node, storage }, use, bytes)] : []))
