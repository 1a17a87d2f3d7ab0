import type { RunRecord, StepRecord } from './engine/record.ts'
import { findRunbook } from './registry.ts'
import { readingsVersionOf, upgradeReadings, type WithOptional } from './stored-readings.ts'

/** A run as any release may have stored it. */
export type StoredRecord = Omit<
  WithOptional<RunRecord, 'readingsVersion' | 'actor' | 'elsewhere' | 'viaSsh'>,
  'steps'
> & {
  steps: WithOptional<StepRecord, 'outputs'>[]
}

/** Brings a stored run to the current format, so that no other code has to know the earlier ones. */
export function upgradeRun(stored: StoredRecord): RunRecord {
  const book = findRunbook(stored.runbook)
  const from = { version: stored.readingsVersion ?? 1, input: stored.input }
  return {
    // Before runs had an actor, the only tokens that started them were those of boards.
    actor: stored.user.startsWith('steward-board@pve!') ? { kind: 'token', scope: 'power' } : { kind: 'user' },
    elsewhere: {},
    viaSsh: [],
    ...stored,
    facts: book ? upgradeReadings(book, stored.facts, from) : stored.facts,
    readingsVersion: Math.max(from.version, readingsVersionOf(book)),
    steps: stored.steps.map((step) => ({ outputs: {}, ...step })),
  }
}
