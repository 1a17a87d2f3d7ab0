import type { DiagnosisCheck, GuestCause, GuestDiagnosis, SymptomResult } from '@steward/contracts'
import { expect, test } from 'vitest'
import { causeOf, fixedSymptoms, recheckDelaySec, reportOf, shownSymptom } from './outcome.ts'

const text = { en: 'vault at 192.168.1.7', 'zh-CN': 'vault' }
const cause = {
  id: 'vlan',
  symptom: 'network',
  certainty: 'certain',
  headline: text,
  evidence: [text.en],
} as GuestCause

function diagnosis(state: DiagnosisCheck['state'], page: SymptomResult['state'], checkedAt = 110): GuestDiagnosis {
  const checks = [{ id: 'bridge', state, label: text, result: text, note: text }]
  return {
    id: 'a',
    checkedAt,
    at: null,
    isComplete: true,
    causes: state === 'failed' ? [cause] : [],
    notChecked: [],
    symptoms: [
      { symptom: 'page', state: page, summary: text, checks: [] },
      { symptom: 'network', state: state === 'failed' ? 'cause' : 'nothing-found', summary: text, checks },
    ],
    stuck: null,
    chart: null,
  }
}
const broken = diagnosis('failed', 'same-cause')
const healthy = diagnosis('ok', 'nothing-found')

test('the page opens with the symptom of the likeliest cause', () => {
  expect(shownSymptom(broken, 'no such symptom')?.symptom).toBe('network')
  expect(causeOf(broken, shownSymptom(broken, 'page'))).toBe(cause)
  expect(shownSymptom(healthy, undefined)).toBeUndefined()
})

test.each([
  ['all checks pass', healthy, 'succeeded', ['network', 'page'], null],
  ['the page is still down', diagnosis('ok', 'unexplained'), 'succeeded', ['network'], 10],
  ['the check could not run', diagnosis('not-checked', 'nothing-found'), 'succeeded', [], 10],
  ['the check is older than the repair', diagnosis('ok', 'nothing-found', 90), 'succeeded', [], 1],
  ['it has not helped for minutes', diagnosis('failed', 'same-cause', 600), 'succeeded', [], null],
  ['a past time is shown', { ...healthy, at: 50 }, 'succeeded', [], null],
  ['it was undone', healthy, 'undone', [], null],
] as const)('after a repair: %s', (...[, found, state, fixed, delay]) => {
  const attempt = { symptom: 'network', check: 'bridge', broken: ['network', 'page'] } as const
  const run = { state, endedAt: 100 }
  expect([fixedSymptoms(found, attempt, run), recheckDelaySec(found, attempt, run)]).toEqual([fixed, delay])
})

test.each([
  ['a setting that may be on purpose', { mayBeIntended: true }, [], ['network'], null],
  ['another fault', { mayBeIntended: false }, [], [], 10],
  [
    'such a setting, and a failure without a cause',
    { mayBeIntended: true },
    [{ id: 'dns', state: 'affected' }],
    [],
    10,
  ],
])('after a repair, what remains is %s', (...[, remains, others, fixed, delay]) => {
  const checks = [{ id: 'bridge', state: 'ok' }, { id: 'gateway', state: 'failed' }, ...others]
  const found = {
    ...healthy,
    causes: [{ ...cause, check: 'gateway', explainsSymptom: false, ...remains }],
    symptoms: [{ symptom: 'network', state: 'likely-cause', summary: null, checks } as SymptomResult],
  }
  const attempt = { symptom: 'network', check: 'bridge', broken: ['network'] } as const
  const run = { state: 'succeeded', endedAt: 100 } as const
  expect([fixedSymptoms(found, attempt, run), recheckDelaySec(found, attempt, run)]).toEqual([fixed, delay])
})

test('a repaired service counts as fixed in a guest without a web page', () => {
  const checks = [{ id: 'service', state: 'ok', label: text, result: text, note: null } as const]
  const found = { ...healthy, symptoms: [{ symptom: 'page', state: 'not-in-use', summary: null, checks } as const] }
  const attempt = { symptom: 'page', check: 'service', broken: ['page'] } as const
  expect(fixedSymptoms(found, attempt, { state: 'succeeded', endedAt: 100 })).toEqual(['page'])
})

test('the report has no names or addresses', () => {
  expect(reportOf(broken, 'lxc')).toContain('network: cause\n  bridge: failed')
  expect(reportOf(broken, 'lxc')).not.toMatch(/vault|192/)
})
