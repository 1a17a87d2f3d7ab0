import type { DetectedProblem, RuleOutcome } from '@steward/diagnostics'
import { z } from 'zod'
import { wasSubjectUnchecked } from './finding-lifecycle.ts'

/**
 * The initial scan: the first round of checks after a cluster is connected. Its findings count as pre-existing
 * problems.
 */
export type InitialScan = {
  /** When the cluster was read for the first time (Unix seconds). */
  from: number
  /** Rules that have not checked everything yet. */
  open: readonly string[]
}

const Kept = z.object({ firstLook: z.object({ from: z.number(), open: z.array(z.string()) }).nullish() })

/** The state after the initial scan: everything found from now on is a new problem. */
export const finishedInitialScan: InitialScan = { from: 0, open: [] }

/** Pre-existing problems are shown at once, but notified only after this delay. */
export const existingProblemDelaySec = 24 * 3600

export const beginInitialScan = (now: number, rules: readonly { id: string }[]): InitialScan => ({
  from: now,
  open: rules.map(({ id }) => id),
})

/** Parses the stored initial scan; null for a cluster that was never read. Earlier releases stored none. */
export function parseInitialScan(observed: string | null): InitialScan | null {
  if (observed === null) return null
  const { firstLook: initialScan = finishedInitialScan } = Kept.parse(JSON.parse(observed))
  return initialScan
}

/**
 * Advances the initial scan, which ends when the overview no longer says "Checking". A rule whose inputs are read guest
 * by guest, over hours, finishes with the last guest.
 */
export function advanceInitialScan(
  scan: InitialScan,
  outcomes: ReadonlyMap<string, RuleOutcome>,
  isComplete: boolean,
): InitialScan {
  if (!isComplete || scan.open.length === 0) return scan
  const open = scan.open.filter((rule) => isUnread(outcomes.get(rule)))
  return open.length === scan.open.length ? scan : { ...scan, open }
}

function isUnread(outcome: RuleOutcome | undefined): boolean {
  if (outcome?.state === 'not-checked') return outcome.missing.reason === 'not-read-yet'
  if (outcome?.state !== 'ok' && outcome?.state !== 'found') return false
  return outcome.unseen.some(({ missing }) => missing.reason === 'not-read-yet')
}

type Found = Pick<DetectedProblem, 'rule' | 'began' | 'subject'>

/**
 * When to notify a problem that existed before the cluster was connected; null: at once. The problem's own timestamps
 * decide, or else which round found it. `before` is the rule's last complete outcome: a problem on an object that was
 * fine then is new.
 */
export function deferredNotifyTimeOf(
  { from, open }: InitialScan,
  found: Found,
  before: RuleOutcome | null = null,
): number | null {
  const { rule, began } = found
  const wasWell = before !== null && before.state !== 'off' && !wasSubjectUnchecked(before, found)
  const isOld = began === undefined ? open.includes(rule) && !wasWell : began <= from
  return isOld ? from + existingProblemDelaySec : null
}
