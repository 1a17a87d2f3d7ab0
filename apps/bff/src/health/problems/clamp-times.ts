import type { FindingRow } from '@steward/contracts'
import type { ObservedSince } from '@steward/diagnostics'
import { existingProblemDelaySec, type InitialScan } from './initial-scan.ts'

// Stored times lie in the future after the wall clock was set back. Nothing would be confirmed, resolved or sent until
// the clock has caught up, so they are moved to `now` (Unix seconds) when they are loaded.

export function clampFindingTimes(row: FindingRow, now: number): FindingRow {
  const clamp = (at: number | null) => (at === null ? null : Math.min(at, now))
  const clamped: FindingRow = {
    ...row,
    firstSeenAt: Math.min(row.firstSeenAt, now),
    ...(row.since !== undefined && { since: Math.min(row.since, now) }),
    confirmedAt: clamp(row.confirmedAt),
    severityChangedAt: clamp(row.severityChangedAt),
    resolvedAt: clamp(row.resolvedAt),
    unseenSince: clamp(row.unseenSince),
    evidence: row.evidence.map((item) => ((item.readAt ?? 0) > now ? { ...item, readAt: now } : item)),
    ...(row.tellFrom !== undefined && { tellFrom: Math.min(row.tellFrom, now + existingProblemDelaySec) }),
  }
  return JSON.stringify(clamped) === JSON.stringify(row) ? row : clamped
}

export function clampObservedTimes(observed: ObservedSince, now: number): ObservedSince {
  const clamp = (times: ReadonlyMap<string, number>) => new Map([...times].map(([key, at]) => [key, Math.min(at, now)]))
  return {
    ...observed,
    lockSince: clamp(observed.lockSince),
    stateSince: clamp(observed.stateSince),
    storageUsed: new Map([...observed.storageUsed].map(([key, points]) => [key, points.filter(({ at }) => at <= now)])),
  }
}

export const clampInitialScanTime = (scan: InitialScan | null, now: number): InitialScan | null =>
  scan && { ...scan, from: Math.min(scan.from, now) }
