import type { RunCheck, RunImpact, Said } from '@steward/contracts'
import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import type { Effect } from './effect.ts'

/** `rules`: those that report the same fault. The check links to the first of them that is open. */
export type SafetyCheck = RunCheck & { rules?: readonly string[] }

export type EffectResult = {
  checks: readonly SafetyCheck[]
  /** Rules that this reading replaces, because it is newer and more exact. Their problems are not listed again. */
  replaces?: readonly string[]
  /** Storages that the effect touches, for matching problems. */
  storages?: readonly string[]
  /** Further effects that follow from it. */
  implies?: readonly Effect[]
  /** A cost that the runbook cannot know. */
  impact?: RunImpact
}

/** `once` shares a reading between all effects of a plan. */
export type Context = {
  pve: PveReader
  once<Key extends keyof Shared>(what: Key, of: string, read: () => Promise<Shared[Key]>): Promise<Shared[Key]>
}
export type Shared = {
  storages: Awaited<ReturnType<PveReader['storage']['on']>>
  usage: Awaited<ReturnType<PveReader['safety']['usage']>>
  metadata: Awaited<ReturnType<PveReader['safety']['thinMetadata']>>
  traits: Awaited<ReturnType<PveReader['safety']['storageTraits']>>
}

export function createContext(pve: PveReader): Context {
  const read: { [Key in keyof Shared]: Map<string, Promise<Shared[Key]>> } = {
    storages: new Map(),
    usage: new Map(),
    metadata: new Map(),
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

/** A block for a fault of the cluster that PVE itself would accept. `subject` distinguishes it from others with this id. */
export const overridable = (id: string, subject: string, says: Said, rules: readonly string[]): SafetyCheck => ({
  ...block(id, says),
  overrideKey: `${id}:${subject}`,
  rules,
})
