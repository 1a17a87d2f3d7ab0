import type { FindingRow } from '@steward/contracts'

/** An open problem of a node; pass only the values that should differ. */
export const testProblem = (id: string, more: Partial<FindingRow> = {}): FindingRow => ({
  id,
  rule: 'node-offline',
  area: 'node',
  severity: 'warning',
  subject: { kind: 'node', id: 'ash' },
  params: { node: 'ash' },
  evidence: [],
  fix: 'bring-node-back',
  state: 'open',
  under: null,
  firstSeenAt: 0,
  since: 0,
  confirmedAt: 0,
  severityChangedAt: null,
  resolvedAt: null,
  unseenSince: null,
  snooze: null,
  onPurpose: null,
  flaps: 0,
  ...more,
})
