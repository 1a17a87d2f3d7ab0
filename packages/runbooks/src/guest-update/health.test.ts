import { expect, test } from 'vitest'
import type { Verdict } from '../reader/guest-update.ts'
import { judge } from './check-steps.ts'
import { baselineOf, compareWithBaseline, type Sample } from './health.ts'
import type { GuestHealth } from '../reader/guest-reports.ts'

const page = 'http://web.home.arpa/'
const working: GuestHealth = {
  isBooting: false,
  units: { active: ['nginx.service'], failed: ['old.service'] },
  ports: [80],
  containers: [
    { name: 'db', isHealthy: true },
    { name: 'sick', isHealthy: false },
  ],
}
const sample = (changes: Partial<GuestHealth> = {}): Sample => ({
  health: { ...working, ...changes },
  page: { url: page, state: 'up' },
})
const undecided = (...names: string[]): Verdict => ({ kind: 'unknown', undecided: names })
const before = baselineOf(sample({ ports: [80, 4711] }), sample())

test('only what worked in both samples is recorded', () => {
  expect(before).toEqual({
    units: ['nginx.service'],
    ports: [80],
    containers: [{ name: 'db', isHealthy: true }],
    webPage: page,
  })
})

test.each<[string, Sample, Verdict]>([
  ['nothing has changed', sample(), { kind: 'works' }],
  ['a new unit fails', sample({ units: { active: ['nginx.service'], failed: ['new.service'] } }), { kind: 'works' }],
  [
    'a unit fails',
    sample({ units: { active: [], failed: ['nginx.service'] } }),
    { kind: 'broken', lost: ['nginx.service'] },
  ],
  ['a port closes', sample({ ports: [] }), { kind: 'broken', lost: ['TCP 80'] }],
  [
    'a container is unhealthy',
    sample({ containers: [{ name: 'db', isHealthy: false }] }),
    { kind: 'broken', lost: ['Docker db'] },
  ],
  [
    'only another container runs',
    sample({ containers: [{ name: 'web', isHealthy: true }] }),
    { kind: 'broken', lost: ['Docker db'] },
  ],
  ['Docker is down', sample({ containers: [] }), { kind: 'broken', lost: ['Docker db'] }],
  ['Docker cannot be read', sample({ containers: null }), { kind: 'unknown' }],
  ['the page shows an error', { ...sample(), page: { url: page, state: 'error' } }, { kind: 'broken', lost: [page] }],
  ['only the page is out of reach', { ...sample(), page: { url: page, state: 'unreachable' } }, undecided(page)],
  ['neither guest nor page answers', { health: null, page: { url: page, state: 'unreachable' } }, undecided(page)],
  ['the ports cannot be read', sample({ ports: null }), { kind: 'unknown' }],
  ['only the page answers', { ...sample(), health: null }, { kind: 'unknown' }],
])('the verdict when %s', (_, after, verdict) => {
  expect(compareWithBaseline(before, after)).toEqual(verdict)
})

/** Looks every five seconds, and returns the verdict with its time. */
function watch(seenAt: (seconds: number) => Verdict['kind']) {
  const state = { since: 0, worksSince: null }
  for (let now = 0; now < 1000; now += 5) {
    const kind = seenAt(now)
    const verdict = judge(state, kind === 'broken' ? { kind, lost: ['x'] } : { kind }, { now, grace: 180 })
    if (verdict) return [verdict.kind, now]
  }
  return null
}

test('a check passes after a minute without a gap, and a service that keeps crashing is broken', () => {
  expect(watch(() => 'works')).toEqual(['works', 60])
  expect(watch((now) => (now < 170 ? 'broken' : 'works'))).toEqual(['works', 230])
  expect(watch((now) => (now % 50 === 45 ? 'broken' : 'works'))).toEqual(['broken', 195])
  expect(watch(() => 'unknown')).toEqual(['unknown', 180])
})

test.each<[string, Sample, object]>([
  ['a port', sample({ ports: [] }), { ports: [] }],
  ['a container', sample({ containers: [{ name: 'job', isHealthy: true }] }), { containers: [] }],
  ['a container’s health', sample({ containers: [{ name: 'db', isHealthy: false }] }), { containers: [] }],
  ['the page', { ...sample(), page: { url: page, state: 'error' } }, { webPage: null }],
])('%s that is missing in either sample cannot cause a rollback', (_, flaky, without) => {
  expect(baselineOf(sample(), flaky)).toEqual({ ...before, ...without })
  expect(baselineOf(flaky, sample())).toEqual({ ...before, ...without })
})

test('a container that was not yet healthy in both samples only has to run', () => {
  const starting = sample({ containers: [{ name: 'db', isHealthy: null }] })
  for (const baseline of [baselineOf(starting, sample()), baselineOf(sample(), starting)])
    expect(baseline.containers).toEqual([{ name: 'db', isHealthy: false }])
})

test('an error of a page that did not work before causes no rollback', () => {
  expect(
    compareWithBaseline({ ...before, webPage: null }, { ...sample(), page: { url: page, state: 'error' } }),
  ).toEqual({ kind: 'works' })
})
