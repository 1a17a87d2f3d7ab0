import type { ConnectionState, FindingRow } from '@steward/contracts'

/** The API is unavailable for a moment when a node restarts. */
const patienceSec = 60

/** If Steward cannot read a cluster, no rule can find anything. This is reported like a problem, with its own texts. */
export function blindRow(id: string, name: string, state: ConnectionState, now: number): FindingRow | null {
  const isBlind = state.state === 'away' || state.state === 'certificate-changed' || state.state === 'token-refused'
  if (!isBlind || now - state.since < patienceSec) return null
  const rule = `blind-${state.state}`
  return {
    id: `${rule}:cluster/${id}`,
    rule,
    area: 'steward',
    severity: 'critical',
    subject: { kind: 'cluster', id },
    params: { name },
    evidence: [],
    fix: rule,
    state: 'open',
    under: null,
    firstSeenAt: state.since,
    since: state.since,
    confirmedAt: state.since + patienceSec,
    severityChangedAt: null,
    resolvedAt: null,
    unseenSince: null,
    snooze: null,
    onPurpose: null,
    flaps: 0,
  }
}
