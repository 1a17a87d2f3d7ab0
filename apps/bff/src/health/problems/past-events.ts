import type { FindingRow } from '@steward/contracts'
import type { RuleOutcome } from '@steward/diagnostics'
import { AppError } from '../../runtime/app-error.ts'

/** The change that closes a problem about a past event. `unseenSince` prevents a notification that it was resolved. */
export function markedAsSeen({ eventAt }: FindingRow, seen: NonNullable<FindingRow['seen']>): Partial<FindingRow> {
  if (eventAt === undefined)
    throw new AppError('bad-input', 'This problem still lasts. It can be snoozed or ignored instead.', {
      fields: { id: 'not a past event' },
    })
  return { seen, state: 'resolved', resolvedAt: seen.at, unseenSince: seen.at, under: null }
}

export function withoutSeenEvents(outcome: RuleOutcome, rows: ReadonlyMap<string, FindingRow>): RuleOutcome {
  if (outcome.state !== 'found') return outcome
  const findings = outcome.findings.filter(({ id, began }) => {
    const row = began === undefined ? undefined : rows.get(id)
    return !row?.seen || (began ?? 0) > Math.max(row.seen.at, row.eventAt ?? 0)
  })
  return { ...outcome, findings }
}
