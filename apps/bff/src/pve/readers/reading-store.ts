import type { Missing, Read } from '@steward/diagnostics'
import { PveError } from '@steward/pve-client'
import { readingNames, readingDefinitions, type ReadingName, type ReadingValues } from './reading-definitions.ts'

/** `version` counts the changes, so that results made from a part can be kept until it changes. */
export type ReadingSet<Value = unknown> = {
  read: Map<string, Read<Value>>
  missing: Map<string, Missing>
  version: number
}
export type ReadingStore = { readonly [Name in ReadingName]: ReadingSet<ReadingValues[Name]> }

/** The key of a part that is read once for the whole cluster. */
export const whole = '*'

export const emptyReadingSet = <Value>(): ReadingSet<Value> => ({ read: new Map(), missing: new Map(), version: 0 })

export const createReadingStore = (): ReadingStore =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- made from the table's own names
  Object.fromEntries(readingNames.map((name) => [name, emptyReadingSet()])) as ReadingStore

export function noteRead<Value>(part: ReadingSet<Value>, target: string, read: Read<Value>): void {
  part.read.set(target, read)
  part.missing.delete(target)
  part.version += 1
}

/**
 * A target that was never read gets the reason, so that a rule can tell "not checked" from "fine". An earlier reading
 * stays, with its age.
 */
export function noteMissing(part: ReadingSet, target: string, error: unknown): void {
  if (part.read.has(target)) return
  part.missing.set(target, missingOf(error))
  part.version += 1
}

/** The configuration stays: it is how the new guest was recognised. */
export function forgetGuestReadings(store: ReadingStore, vmid: string): void {
  for (const name of readingNames) {
    const { per } = readingDefinitions[name]
    if (name !== 'guestConfigs' && (per === 'guest' || per === 'some-guests') && store[name].read.delete(vmid))
      store[name].version += 1
  }
}

/** It can be read later without any action: neither a failure nor a missing right. */
export class NotYet extends Error {}
/** As `NotYet`, but it is tried again within seconds. */
export class TooEarly extends NotYet {}

function missingOf(error: unknown): Missing {
  if (error instanceof NotYet) return { reason: 'not-read-yet', message: error.message }
  const message = error instanceof Error ? (error instanceof PveError ? error.reason : error.message) : String(error)
  const kind = error instanceof PveError ? error.kind : null
  return {
    reason: kind === 'forbidden' ? 'no-right' : kind === 'not-in-this-version' ? 'not-in-this-version' : 'read-failed',
    message,
  }
}
