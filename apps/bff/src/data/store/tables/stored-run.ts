import type { RunCheck, RunImpact, RunLock, RunRow, RunSubject, TranslatableMessage } from '@steward/contracts'
import { describeRun, type RunDescription, type RunRecord, type SeenGuest } from '@steward/runbooks'

/** The plan that was shown before the start. */
export type StoredPlan = {
  title: TranslatableMessage
  subject: RunSubject
  /** All objects that the run locks. Missing in older plans, which lock only their subject. */
  holds?: readonly RunLock[]
  checks: RunCheck[]
  impact: RunImpact
}

/** `description` is only stored for a finished run. Read it with `descriptionOf`. */
export type StoredRun = { record: RunRecord; plan: StoredPlan; description?: RunDescription }

export const descriptionOf = ({ record, description }: Omit<StoredRun, 'plan'>): RunDescription =>
  description ?? describeRun(record)

/** What decides who may see a run. `guests` are the VMIDs that it locks; null if one of them is in another cluster. */
export type RunScope = Pick<RunRecord, 'id' | 'runbook' | 'user' | 'actor'> & {
  subject: RunSubject
  guests: readonly string[] | null
}

/** A run in a list, for any viewer. `maskedRow` is for others than its owner, if the row has a secret. */
export type RunSummary = { scope: RunScope; row: RunRow; maskedRow?: RunRow; subjectGuest?: SeenGuest }

/**
 * A checkpoint: the id of the newest run, and the runs that were active or waiting then. It later shows which runs have
 * made changes since.
 */
export type RunCheckpoint = { last: number; active: ReadonlyMap<number, number> }
