import { rules, type DetectedProblem, type RuleOutcome } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { advanceFindings, type FindingsState } from './finding-lifecycle.ts'
import { markedAsSeen, withoutSeenEvents } from './past-events.ts'

const rule = 'node-reset'
const id = `${rule}:node/birch/boot`
const day = 86_400

function advance(
  state: FindingsState,
  now: number,
  began?: number,
  absence: 'obsolete' | 'repaired' = 'obsolete',
): FindingsState {
  const subject = { kind: 'node', id: 'birch/boot' } as const
  const problem: DetectedProblem = {
    id,
    rule,
    subject,
    severity: 'warning',
    impact: 'risk',
    params: {},
    evidence: [],
    explains: [],
  }
  const outcome: RuleOutcome = {
    rule,
    state: 'found',
    unseen: [],
    findings: began === undefined ? [] : [{ ...problem, began }],
  }
  const ruleOf = () => rules.find((candidate) => candidate.id === rule)
  return advanceFindings(state, {
    now,
    outcomes: [withoutSeenEvents(outcome, state.rows)],
    under: new Map(),
    ruleOf,
    absenceOf: () => absence,
  })
}
const opened = advance({ rows: new Map(), absences: new Map() }, 1000, 900)

test('a reset stays open after a later, requested reboot', () => {
  expect(advance(advance(opened, day), 30 * day).rows.get(id)?.state).toBe('open')
})

test('once it is marked as seen, only a later reset opens it again', () => {
  const rows = new Map(
    [...opened.rows].map(([key, row]) => [key, { ...row, ...markedAsSeen(row, { at: 2000, by: 'root@pam' }) }]),
  )
  const later = advance(advance({ ...opened, rows }, 3 * day, 900), 4 * day, 900)
  expect(later.rows.get(id)?.state).toBe('resolved')
  expect(advance(later, 5 * day, 5 * day - 60).rows.get(id)?.state).toBe('open')
})

test('a problem that still lasts cannot be marked as seen', () => {
  expect(() => markedAsSeen({} as never, { at: 1, by: 'root@pam' })).toThrow('still lasts')
})

test('a repaired reset ends, and stays closed if it is read again', () => {
  const repaired = advance(opened, 2000, undefined, 'repaired')
  expect(advance(repaired, 3 * day, 900).rows.get(id)?.state).toBe('resolved')
})
