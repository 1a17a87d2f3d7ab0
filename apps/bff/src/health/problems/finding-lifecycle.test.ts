import { rules, type AnyRule, type DetectedProblem, type RuleOutcome } from '@steward/diagnostics'
import { describe, expect, test } from 'vitest'
import { advanceFindings, nextFindingTransitionAt, type FindingsState } from './finding-lifecycle.ts'
import { createShownProblems } from './shown-problems.ts'

const rule = {
  id: 'test-rule',
  area: 'node',
  severity: 'warning',
  causedBy: [],
  needs: [],
  confirmSec: 60,
  fix: 'guide',
  repairs: { manual: 'a test' },
  check: () => [],
} as AnyRule
const judged = (id = 'alder', values: Partial<DetectedProblem> = {}): DetectedProblem => ({
  id: `test-rule:node/${id}`,
  rule: 'test-rule',
  subject: { kind: 'node', id },
  severity: 'warning',
  impact: 'risk',
  params: {},
  evidence: [{ what: 'x', value: '1', call: 'GET /x', readAt: 1 }],
  explains: [],
  ...values,
})
const found = (...findings: DetectedProblem[]): RuleOutcome[] => [
  { rule: 'test-rule', state: 'found', findings, unseen: [] },
]
const ok: RuleOutcome[] = [{ rule: 'test-rule', state: 'ok', unseen: [] }]
const nothing: FindingsState = { rows: new Map(), absences: new Map() }
const step = (before: FindingsState, now: number, outcomes: RuleOutcome[]) =>
  advanceFindings(before, { now, outcomes, under: new Map(), ruleOf: () => rule })
const only = (life: FindingsState) => [...life.rows.values()][0]

test("a finding is pending until its rule's time has passed", () => {
  const first = step(nothing, 1000, found(judged()))
  expect(only(first)).toMatchObject({ state: 'pending', firstSeenAt: 1000, confirmedAt: null })
  expect(only(step(first, 1059, found(judged())))?.state).toBe('pending')
  expect(only(step(first, 1060, found(judged())))).toMatchObject({ state: 'open', confirmedAt: 1060 })
})

test('a short problem that was never confirmed leaves no trace', () => {
  const first = step(nothing, 1000, found(judged()))
  const gone = step(first, 1010, ok)
  expect(step(gone, 1045, ok).rows.size).toBe(0)
})

test('a finding that is gone is resolved after a while, and removed a day later', () => {
  let life = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  life = step(life, 1110, ok)
  expect(only(life)?.state).toBe('open')
  life = step(life, 1141, ok)
  expect(only(life)).toMatchObject({ state: 'resolved', resolvedAt: 1110 })
  expect(step(life, 1141 + 86_401, ok).rows.size).toBe(0)
})

test.each([
  ['gone', { state: 'resolved', unseenSince: null }],
  ['unchecked', { state: 'open', unseenSince: 1110 }],
  ['obsolete', { state: 'resolved', unseenSince: 1110 }],
] as const)('a finding that is %s becomes %j', (absence, expected) => {
  let life = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  for (const now of [1110, 1200])
    life = advanceFindings(life, { now, outcomes: ok, under: new Map(), ruleOf: () => rule, absenceOf: () => absence })
  expect(only(life)).toMatchObject(expected)
})

test('the cause of an outage is an outage', () => {
  const [cause, effect] = [judged(), judged('birch', { impact: 'outage' })]
  const update = { now: 1000, outcomes: found(cause, effect), under: new Map([[effect.id, cause.id]]) }
  expect(only(advanceFindings(nothing, { ...update, ruleOf: () => rule }))?.impact).toBe('outage')
})

test('a finding ends when a confirmed cause has ended it', () => {
  const load = judged('alder', { id: 'test-rule:node/alder/cpu', subject: { kind: 'node', id: 'alder/cpu' } })
  const off = judged('alder', { explains: [{ kind: 'node', id: 'alder/cpu' }] })
  const afterBoth = (...first: DetectedProblem[]) =>
    step(step(step(nothing, 1000, found(...first)), 1100, found(...first)), 1105, found(off)).rows.get(load.id)
  expect(afterBoth(load, judged())).toMatchObject({ state: 'resolved', resolvedAt: 1105 })
  // An unconfirmed cause may be gone again in a moment.
  expect(afterBoth(load)?.state).toBe('open')
})

test('a finding that could not be checked stays as it was and is not resolved', () => {
  const open = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  const blind = step(open, 2000, [
    { rule: 'test-rule', state: 'not-checked', part: 'nodes', missing: { reason: 'no-right', message: '' } },
  ])
  expect(only(blind)).toMatchObject({ state: 'open', unseenSince: 2000 })
  const partly = step(open, 9000, [
    {
      rule: 'test-rule',
      state: 'ok',
      unseen: [{ part: 'nodeServices', key: 'alder', missing: { reason: 'read-failed', message: '' } }],
    },
  ])
  expect(only(partly)?.state).toBe('open')
})

test('a finding that soon returns is the same one, is confirmed again, and ends like any other', () => {
  let life = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  let now = 1100
  for (let round = 0; round < 3; round += 1) {
    life = step(life, (now += 10), ok)
    life = step(life, (now += 31), ok)
    expect(only(life)?.state).toBe('resolved')
    life = step(life, (now += 60), found(judged()))
    expect(only(life)).toMatchObject({ state: 'pending', since: now })
    life = step(life, (now += 60), found(judged()))
  }
  expect(only(life)).toMatchObject({ state: 'open', flaps: 3, firstSeenAt: 1000 })
  life = step(life, (now += 10), ok)
  expect(only(step(life, now + 31, ok))).toMatchObject({ state: 'resolved', resolvedAt: now })
})

test('a short return after the end does not reopen a finding', () => {
  let life = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  life = step(step(life, 1110, ok), 1150, ok)
  life = step(life, 1200, found(judged()))
  life = step(step(life, 1210, ok), 1250, ok)
  expect(only(life)).toMatchObject({ state: 'resolved', flaps: 0 })
})

describe('a condition that PVE reports itself', () => {
  const { confirmSec: _, ...unconfirmed } = rule
  const plain = { ...unconfirmed, atOnce: true as const }
  const next = (before: FindingsState, now: number, outcomes: RuleOutcome[]) =>
    advanceFindings(before, { now, outcomes, under: new Map(), ruleOf: () => plain })

  test('is reported by the first reading that has it and ends with the first that does not', () => {
    const open = next(nothing, 1000, found(judged()))
    expect(only(open)?.state).toBe('open')
    expect(only(next(open, 1005, ok))).toMatchObject({ state: 'resolved', resolvedAt: 1005 })
  })

  test('may need confirmation, but still ends at once', () => {
    const split = (before: FindingsState, now: number, outcomes: RuleOutcome[]) =>
      advanceFindings(before, { now, outcomes, under: new Map(), ruleOf: () => ({ ...plain, confirmSec: 5 }) })
    const seen = split(nothing, 1000, found(judged()))
    expect(only(seen)?.state).toBe('pending')
    const open = split(seen, 1005, found(judged()))
    expect(only(open)?.state).toBe('open')
    expect(only(split(open, 1006, ok))).toMatchObject({ state: 'resolved' })
  })

  test('waits while the data that decides it has been requested but not received', () => {
    const unsure = next(nothing, 1000, found(judged('alder', { unsure: true })))
    expect(only(unsure)?.state).toBe('pending')
    expect(next(unsure, 1005, ok).rows.size).toBe(0)
    expect(only(next(unsure, 1005, found(judged())))?.state).toBe('open')
  })
})

test('a rarely read input is confirmed by a second reading, not by time', () => {
  const rare = { ...rule, secondReading: true as const }
  const next = (before: FindingsState, now: number, readAt: number) =>
    advanceFindings(before, {
      now,
      outcomes: found(judged('alder', { evidence: [{ what: 'x', value: 'dead', call: 'GET /x', readAt }] })),
      under: new Map(),
      ruleOf: () => rare,
    })
  const first = next(nothing, 1000, 999)
  expect(only(next(first, 1500, 999))?.state).toBe('pending')
  expect(only(next(first, 1010, 1009))?.state).toBe('open')
})

test('a repeated reading keeps the same row object', () => {
  const open = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  const again = step(
    open,
    1200,
    found(judged('alder', { evidence: [{ what: 'x', value: '1', call: 'GET /x', readAt: 999 }] })),
  )
  expect(only(again)).toBe(only(open))
})

test('a problem that returns has the time of its new reading', () => {
  const open = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  const resolved = step(step(open, 1200, ok), 1300, ok)
  const evidence = [{ what: 'x', value: '1', call: 'GET /x', readAt: 1399 }]
  expect(only(step(resolved, 1400, found(judged('alder', { evidence }))))?.evidence).toEqual(evidence)
})

test('switching off a rule removes its findings', () => {
  const open = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  expect(step(open, 1200, [{ rule: 'test-rule', state: 'off' }]).rows.size).toBe(0)
})

test('the next turn is when the first finding is confirmed or ended by time alone', () => {
  const turn = (life: FindingsState, now: number) => nextFindingTransitionAt(life, now, () => rule)
  expect(turn(nothing, 1000)).toBe(Infinity)
  const first = step(nothing, 1000, found(judged()))
  expect(turn(first, 1000)).toBe(1060)
  const open = step(first, 1060, found(judged()))
  expect(turn(open, 1060)).toBe(Infinity)
  expect(turn(step(open, 1070, ok), 1070)).toBe(1100)
  // A finding whose time has passed but that is still uncertain waits for a reading, not for the clock.
  expect(turn(first, 1060)).toBe(Infinity)
})

test('an existing problem is not reported until it gets worse, returns, or fails again on a new attempt', () => {
  const given = (finding: DetectedProblem, before: FindingsState, now: number, tellFrom: number | null) =>
    advanceFindings(before, {
      now,
      outcomes: found(finding),
      under: new Map(),
      ruleOf: () => rule,
      tellFrom: () => tellFrom,
    })
  const waiting = given(judged(), nothing, 1000, 9000)
  expect(only(waiting)?.tellFrom).toBe(9000)
  expect(only(given(judged(), waiting, 1100, null))?.tellFrom).toBe(9000)
  expect(only(given(judged('alder', { severity: 'critical' }), waiting, 1100, null))?.tellFrom).toBeUndefined()
  expect(only(given(judged('alder', { began: 1090 }), waiting, 1100, null))?.tellFrom).toBeUndefined()
  const gone = step(step(given(judged(), waiting, 1100, null), 1110, ok), 1141, ok)
  expect(only(given(judged(), gone, 1200, null))?.tellFrom).toBeUndefined()
})

test('an ignored problem stays ignored after days without it', () => {
  const onPurpose = { by: 'mia@pve', at: 1, reason: '' }
  const open = step(step(nothing, 1000, found(judged())), 1100, found(judged()))
  const rows = new Map([...open.rows].map(([id, row]) => [id, { ...row, onPurpose }]))
  const over = step(step({ ...open, rows }, 1110, ok), 1141, ok)
  const later = step(over, 1141 + 5 * 86_400, ok)
  expect(only(step(later, 1141 + 6 * 86_400, found(judged())))).toMatchObject({ onPurpose })
})

describe('a problem that cannot pass by itself', () => {
  const id = 'cloud-init-disk-tiny'
  const ruleOf = () => rules.find((candidate) => candidate.id === id)
  const there: RuleOutcome[] = [{ rule: id, state: 'found', findings: [judged('alder', { rule: id })], unseen: [] }]
  const gone: RuleOutcome[] = [{ rule: id, state: 'ok', unseen: [] }]
  const next = (before: FindingsState, now: number, outcomes: RuleOutcome[]) =>
    advanceFindings(before, { now, outcomes, under: new Map(), ruleOf })
  const first = next(nothing, 1000, there)

  test('is open at once, and checked again when it is to be reported', () => {
    expect(only(first)).toMatchObject({ state: 'open', confirmedAt: 1000 })
    expect(nextFindingTransitionAt(first, 1000, ruleOf)).toBe(1030)
  })

  test('leaves no trace if the next step of a change ends it', () => {
    expect(next(first, 1010, gone).rows.size).toBe(0)
  })

  test('is resolved like any other once it has lasted', () => {
    expect(only(next(next(first, 1040, gone), 1070, gone))).toMatchObject({ state: 'resolved', resolvedAt: 1040 })
  })
})

test('a repaired finding ends at once, whether or not it was confirmed', () => {
  const pending = step(nothing, 1000, found(judged()))
  const repair = (before: FindingsState) =>
    advanceFindings(before, {
      now: 1110,
      outcomes: ok,
      under: new Map(),
      ruleOf: () => rule,
      absenceOf: () => 'repaired',
    })
  expect(only(repair(pending))).toBeUndefined()
  expect(only(repair(step(pending, 1100, found(judged()))))).toMatchObject({ state: 'resolved', unseenSince: null })
})

test('the guests of an ignored job failure from an earlier release stay ignored, but not those of another task', () => {
  const failure = (subject: string, upid: string) =>
    judged('', {
      id: `backup-failed:${subject}`,
      rule: 'backup-failed',
      params: { node: 'birch' },
      evidence: [{ what: upid, value: '', call: '', readAt: 1 }],
    })
  const before = step(nothing, 1000, found(failure('node/birch/job/vzdump', 'first')))
  const onPurpose = { reason: 'meant' }
  Object.assign(only(before) ?? {}, { onPurpose })
  const after = step(before, 1100, found(failure('guest/110', 'first'), failure('guest/111', 'second')))
  expect([...after.rows.values()]).toMatchObject([{ id: 'backup-failed:guest/110', onPurpose }, { onPurpose: null }])
})

test('a second event that finds the first still unseen begins anew', () => {
  const event = { ...rule, confirmSec: 0, pastEvent: 'until-seen' } as const
  const advance = (before: FindingsState, now: number, began: number) =>
    advanceFindings(before, { now, outcomes: found(judged('alder', { began })), under: new Map(), ruleOf: () => event })
  const first = advance(nothing, 1000, 900)
  expect(only(advance(first, 1500, 900))?.since).toBe(1000)
  expect(only(advance(first, 1500, 1400))).toMatchObject({ since: 1500, eventAt: 1400 })
})

test('while everything is shut down on purpose, only problems that power does not explain are opened', () => {
  const findings = ['node-offline', 'quorum-lost', 'steward-disk-full', 'certificate-expired'].map((id) =>
    judged(id, { rule: id }),
  )
  const { rows } = advanceFindings(nothing, {
    now: 1000,
    outcomes: found(...findings),
    under: new Map(),
    ruleOf: () => rule,
    isShutDown: true,
  })
  expect([...rows.values()].map((row) => row.rule)).toEqual(['steward-disk-full', 'certificate-expired'])
})

test('a problem that a user has seen in a result stays marked until it gets worse or happens again', () => {
  const shown = createShownProblems(() => 1000)
  shown.note({ run: 1, tasks: ['UPID:1'], rules: [], vmids: [] })
  const failure = (upid: string, values: Partial<DetectedProblem>) =>
    found(judged('alder', { evidence: [{ what: upid, value: '', call: '', readAt: 1 }], began: 990, ...values }))
  const advance = (before: FindingsState, outcomes: RuleOutcome[]) =>
    advanceFindings(before, {
      now: 1000,
      outcomes,
      under: new Map(),
      ruleOf: () => rule,
      isShown: (finding) => shown.includes(finding),
    })
  const first = advance(nothing, failure('UPID:1', {}))
  expect(only(step(first, 9000, failure('UPID:1', {})))?.shownAt).toBe(1000)
  expect(only(advance(first, failure('UPID:2', { began: 1100 })))?.shownAt).toBeUndefined()
  expect(only(advance(first, failure('UPID:1', { severity: 'critical' })))?.shownAt).toBeUndefined()
})
