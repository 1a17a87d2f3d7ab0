import type { RunCheck, RunImpact, RunLock, RunSubject, TranslatableMessage } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'

/** The plan that was shown before the start. */
export type StoredPlan = {
  title: TranslatableMessage
  subject: RunSubject
  /** All objects that the run locks. Missing in older plans, which lock only their subject. */
  holds?: readonly RunLock[]
  checks: RunCheck[]
  impact: RunImpact
}

export type StoredRun = { record: RunRecord; plan: StoredPlan }

/**
 * A checkpoint: the id of the newest run, and the runs that were active or waiting then. It later shows which runs have
 * made changes since.
 */
export type RunCheckpoint = { last: number; active: ReadonlyMap<number, number> }
