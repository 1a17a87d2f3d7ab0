import type { ConnectionState, FindingRow } from '@steward/contracts'

/** The grace period before an unreachable cluster is reported: the API is briefly unavailable when a node restarts. */
const patienceSec = 60

/**
 * A synthetic finding for a cluster that Steward cannot read. No rule can find anything then, so this is notified
 * instead.
 */
export function unreadableClusterFinding(
  id: string,
  name: string,
  state: ConnectionState,
  now: number,
): FindingRow | null {
  const isBlind = state.state === 'away' || state.state === 'certificate-changed' || state.state === 'token-refused'
  if (!isBlind || now - state.since < patienceSec) return null
  const rule = `blind-${state.state}`
  return {
    id: `${rule}:cluster/${id}`,
    rule,
    area: 'steward',
    severity: 'critical',
    impact: 'outage',
    subject: { kind: 'cluster', id },
    params: {
      name,
      ...(state.state === 'away' &&
        state.cause &&
        state.cause !== 'slow' && { context: 'service', service: state.cause }),
    },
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
