import type { ConnectionState, FindingRow } from '@steward/contracts'
import { expectedAbsenceSec } from '@steward/verdicts'
import { isOrderlyShutdown } from '../problems/expected-problems.ts'

/** The grace period before an unreachable cluster is reported: the API is briefly unavailable when a node restarts. */
const patienceSec = 60

type Known = {
  id: string
  name: string
  members: readonly string[]
  findings: ReadonlyMap<string, FindingRow>
  isShutDown: boolean
}

/** Whether nothing can answer because all nodes have been shut down or rebooted in order. */
function isOffOnPurpose({ members, findings, isShutDown }: Known, awaySec: number): boolean {
  const shutdowns = [...findings.values()].filter((row) => row.state === 'open' && isOrderlyShutdown(row))
  const stopped = new Set(shutdowns.map(({ params }) => params['node']))
  return (
    isShutDown || (awaySec < expectedAbsenceSec && members.length > 0 && members.every((node) => stopped.has(node)))
  )
}

/**
 * A synthetic finding for a cluster that Steward cannot read. No rule can find anything then, so this is notified
 * instead.
 */
export function unreadableClusterFinding(known: Known, state: ConnectionState, now: number): FindingRow | null {
  const isBlind = state.state === 'away' || state.state === 'certificate-changed' || state.state === 'token-refused'
  if (!isBlind || now - state.since < patienceSec) return null
  if (state.state === 'away' && isOffOnPurpose(known, now - state.since)) return null
  const { id, name } = known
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
