import type { RunCheck, RunImpact } from '@steward/contracts'
import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import type { Effect } from '../effect.ts'
import type { Message } from '../say.ts'
import type { BlockKey } from '../ways-out/table.ts'

/**
 * A check of an effect. `rules` are the diagnostic rules that report the same fault; the check links to the first with
 * an open problem.
 */
export type SafetyCheck = RunCheck & { rules?: readonly string[] }

export type EffectResult = {
  checks: readonly SafetyCheck[]
  /** Rules that this reading replaces, because it is newer and more exact. Their problems are not listed again. */
  replaces?: readonly string[]
  /** Storages that the effect touches, for matching problems. */
  storages?: readonly string[]
  /** Further effects that this one implies. */
  implies?: readonly Effect[]
  /** Downtime or data loss that the runbook itself cannot know about. */
  impact?: RunImpact
  /** The name that the user must type to accept that loss. */
  confirm?: string
}

/** The reader for safety checks. `once` caches a reading for all effects of a plan. */
export type SafetyContext = {
  pve: PveReader
  once<Key extends keyof CachedSafetyReadings>(
    what: Key,
    of: string,
    read: () => Promise<CachedSafetyReadings[Key]>,
  ): Promise<CachedSafetyReadings[Key]>
}
export type CachedSafetyReadings = {
  storages: Awaited<ReturnType<PveReader['storage']['on']>>
  usage: Awaited<ReturnType<PveReader['safety']['usage']>>
  metadata: Awaited<ReturnType<PveReader['safety']['thinMetadata']>>
  errors: string | null
  traits: Awaited<ReturnType<PveReader['safety']['storageTraits']>>
}

export function createSafetyContext(pve: PveReader): SafetyContext {
  const read: { [Key in keyof CachedSafetyReadings]: Map<string, Promise<CachedSafetyReadings[Key]>> } = {
    storages: new Map(),
    usage: new Map(),
    metadata: new Map(),
    errors: new Map(),
    traits: new Map(),
  }
  return {
    pve,
    once(what, of, start) {
      const value = read[what].get(of) ?? start()
      read[what].set(of, value)
      return value
    },
  }
}

/**
 * A blocking check that the user may override, for a fault that PVE itself would accept. `subject` distinguishes it
 * from other checks with this id.
 */
export const overridableBlock = (
  id: string,
  subject: string,
  says: Message<BlockKey>,
  rules: readonly string[],
): SafetyCheck => ({
  ...block(id, says),
  overrideKey: `${id}:${subject}`,
  rules,
})
