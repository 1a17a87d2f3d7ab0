import type { AuditRow } from '@steward/contracts'

const runEndings = ['undone', 'cancelled', 'partly', 'given-up'] as const

/**
 * The log stores every other end of a run as `refused`, and its rows cannot be rewritten. Their detail has the run's
 * state after the name of its subject.
 */
export function displayedOutcome({ outcome, detail }: Pick<AuditRow, 'outcome' | 'detail'>) {
  const state = /^R-\d+ .* ([a-z-]+)$/.exec(detail.replace(/ (for \S+@|override: ).*/, ''))?.[1]
  return (outcome === 'refused' && runEndings.find((ending) => ending === state)) || outcome
}
