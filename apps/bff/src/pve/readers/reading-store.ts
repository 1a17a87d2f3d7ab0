import type { MissingInput, InputReading } from '@steward/diagnostics'
import { PveError } from '@steward/pve-client'
import { readingNames, readingDefinitions, type ReadingName, type ReadingValues } from './reading-definitions.ts'

/** One kind of reading for all its targets. `version` counts changes, so that derived results can be cached. */
export type ReadingSet<Value = unknown> = {
  read: Map<string, InputReading<Value>>
  missing: Map<string, MissingInput>
  version: number
}
export type ReadingStore = { readonly [Name in ReadingName]: ReadingSet<ReadingValues[Name]> }

/** The target key of a reading that is made once for the whole cluster. */
export const clusterWideKey = '*'

export const emptyReadingSet = <Value>(): ReadingSet<Value> => ({ read: new Map(), missing: new Map(), version: 0 })

export const createReadingStore = (): ReadingStore =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- made from the table's own names
  Object.fromEntries(readingNames.map((name) => [name, emptyReadingSet()])) as ReadingStore

export function recordReading<Value>(readingSet: ReadingSet<Value>, target: string, read: InputReading<Value>): void {
  readingSet.read.set(target, read)
  readingSet.missing.delete(target)
  readingSet.version += 1
}

/**
 * A target that was never read gets the reason, so that a rule can tell "not checked" from "fine". An earlier reading
 * stays, with its age.
 */
export function recordMissingReading(readingSet: ReadingSet, target: string, error: unknown): void {
  if (readingSet.read.has(target)) return
  readingSet.missing.set(target, missingOf(error))
  readingSet.version += 1
}

/**
 * Drops a guest's readings after its VMID was reused. The configuration stays, because it already belongs to the new
 * guest.
 */
export function forgetGuestReadings(store: ReadingStore, vmid: string): void {
  for (const name of readingNames) {
    const { per } = readingDefinitions[name]
    if (name !== 'guestConfigs' && (per === 'guest' || per === 'some-guests') && store[name].read.delete(vmid))
      store[name].version += 1
  }
}

/**
 * Thrown when a target cannot be read yet but will be later without any action. Neither a failure nor a missing
 * permission.
 */
export class NotReadableYetError extends Error {}
/** Like its base class, but the target is retried within seconds. */
export class RetrySoonError extends NotReadableYetError {}

function missingOf(error: unknown): MissingInput {
  if (error instanceof NotReadableYetError) return { reason: 'not-read-yet', message: error.message }
  const message = error instanceof Error ? (error instanceof PveError ? error.reason : error.message) : String(error)
  const kind = error instanceof PveError ? error.kind : null
  return {
    reason: kind === 'forbidden' ? 'no-right' : kind === 'not-in-this-version' ? 'not-in-this-version' : 'read-failed',
    message,
  }
}
