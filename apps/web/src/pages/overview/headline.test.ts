import type { ClusterStatus, FindingRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { testFinding as row, testClusterData } from '../../cluster/testing/world.ts'
import { headlineOf, willHaRecover } from './headline.ts'

const clusterStatus = (more: Partial<ClusterStatus> = {}) => testClusterData({ cluster: more }).cluster

const headline = (cluster: ClusterStatus, findings: FindingRow[] | null, now: number, isStale = false) =>
  headlineOf(cluster, { findings, now, isStale })

test('stale data is not called healthy, and earlier problems are still shown', () => {
  expect(headline(clusterStatus(), [], 10, true)).toMatchObject({ key: 'stale', worst: 'unknown' })
  expect(headline(clusterStatus(), [row('a', { severity: 'notice' })], 10, true).key).toBe('stale')
  expect(headline(clusterStatus(), [row('node-offline')], 10, true)).toMatchObject({ key: 'one', worst: 'warn' })
})

test('"No problems" only after everything was looked at', () => {
  expect(headline(clusterStatus(), [], 10)).toMatchObject({ key: 'well', worst: 'fine' })
  expect(headline(clusterStatus(), null, 10).key).toBe('checking')
  expect(
    headline(clusterStatus({ judgement: { complete: false, unchecked: [], saveFailed: false } }), [], 10),
  ).toMatchObject({
    key: 'so-far',
    worst: 'unknown',
  })
  expect(headline(clusterStatus({ connection: { state: 'connecting' } }), [], 10).key).toBe('connecting')
})

test('a problem that waits to be confirmed is named at once, without an alarm', () => {
  const pending = row('node-offline', { state: 'pending' })
  expect(headline(clusterStatus(), [pending], 10)).toMatchObject({
    key: 'one',
    worst: 'unknown',
    problem: { state: 'pending' },
  })
  // A confirmed problem takes precedence.
  expect(headline(clusterStatus(), [pending, row('storage-filling')], 10)).toMatchObject({
    worst: 'warn',
    problem: { rule: 'storage-filling' },
  })
  expect(headline(clusterStatus(), [row('node-cpu-high', { state: 'pending' })], 10).key).toBe('well')
  expect(headline(clusterStatus(), [row('ha-service-stuck', { state: 'pending' })], 10).key).toBe('well')
  // A notice can wait.
  expect(headline(clusterStatus(), [row('cpu-kvm64', { state: 'pending', severity: 'notice' })], 10).key).toBe('well')
})

test('the worst problem is the headline, never a count', () => {
  expect(headline(clusterStatus(), [row('node-offline')], 10)).toMatchObject({ key: 'one', worst: 'warn' })
  const both = [row('votes-fragile'), row('quorum-lost', { severity: 'critical' })]
  expect(headline(clusterStatus(), both, 10)).toMatchObject({
    key: 'one',
    worst: 'critical',
    params: { count: 1 },
    problem: { rule: 'quorum-lost' },
  })
  expect(headline(clusterStatus(), [row('a'), row('b')], 10)).toMatchObject({
    problem: { rule: 'a' },
    params: { count: 1 },
  })
})

test('ignored and snoozed findings do not count as problems', () => {
  const ignored = row('a', { onPurpose: { at: 1, reason: 'lab', by: 'root@pam' } })
  const snoozed = row('b', { snooze: { until: 100, reason: 'Monday', by: 'root@pam' } })
  expect(headline(clusterStatus(), [ignored, snoozed], 10).key).toBe('well')
  expect(headline(clusterStatus(), [ignored, snoozed], 101).key).toBe('one')
})

test('checks that could not run are unknown, and notices do not count as errors', () => {
  const unchecked = [{ part: 'nodeServices', reason: 'no-right', message: '', rules: 2 }]
  expect(
    headline(clusterStatus({ judgement: { complete: true, unchecked, saveFailed: false } }), [], 10),
  ).toMatchObject({
    key: 'partly',
    worst: 'unknown',
  })
  expect(headline(clusterStatus(), [row('a', { severity: 'notice' })], 10)).toMatchObject({
    key: 'well',
    worst: 'fine',
  })
})

test('while the cluster cannot be reached old findings are not the headline', () => {
  const away = { state: 'away', since: 900, nextTryAt: 1010, message: 'No route to host' } as const
  expect(headline(clusterStatus({ connection: away }), [row('a')], 10)).toMatchObject({
    key: 'away',
    worst: 'critical',
  })
  const pinned = { state: 'certificate-changed', since: 900, endpoint: 'alder', seen: 'a', pinned: 'b' } as const
  expect(headline(clusterStatus({ connection: pinned }), [], 10)).toMatchObject({ params: { endpoint: 'alder' } })
  expect(headline(clusterStatus({ connection: { state: 'token-refused', since: 9, message: '' } }), [], 10).key).toBe(
    'token',
  )
  expect(headline(clusterStatus({ connection: { state: 'waiting-for-sign-in' } }), [], 10).key).toBe('waiting')
})

test('an offline node is the headline among warnings, but not among critical problems', () => {
  expect(headline(clusterStatus(), [row('a'), row('b'), row('node-offline'), row('z')], 10)).toMatchObject({
    key: 'one',
    worst: 'warn',
    params: { count: 3 },
    problem: { rule: 'node-offline' },
  })
  const critical = ['a', 'b'].map((rule) => row(rule, { severity: 'critical' }))
  expect(headline(clusterStatus(), [...critical, row('node-offline')], 10)).toMatchObject({
    problem: { rule: 'a' },
    worst: 'critical',
  })
})

test('among equally grave problems, the one that causes others is the headline', () => {
  const cause = row('b')
  expect(headline(clusterStatus(), [row('a'), cause, row('c', { under: cause.id })], 10).problem?.rule).toBe('b')
})

test('the headline is an outage before a risk, and a risk before older advice', () => {
  const rows = [row('tiny', { impact: 'advice', firstSeenAt: -1 }), row('backup', { impact: 'risk' })]
  expect(headline(clusterStatus(), rows, 10).problem?.rule).toBe('backup')
  const worse = [...rows, row('disk', { severity: 'critical' }), row('page', { impact: 'outage' })]
  expect(headline(clusterStatus(), worse, 10).problem?.rule).toBe('page')
})

test('a restart by HA is promised only while HA can act', () => {
  const offline = row('offline', { rule: 'node-offline' })
  expect(willHaRecover(offline, 'quorate', [offline])).toBe(true)
  expect(willHaRecover(offline, 'lost', [offline])).toBe(false)
  expect(willHaRecover(offline, 'quorate', [row('ha', { rule: 'ha-disarmed', resolvedAt: null })])).toBe(false)
})

test('a past event gives way to a current problem of the same rank', () => {
  const rows = [row('a', { eventAt: 1, since: 1 }), row('b', { since: 5 })]
  expect(headline(clusterStatus(), rows, 10).problem?.rule).toBe('b')
})

test('a problem from before a restart is not the headline until the cluster has been read', () => {
  const connecting = clusterStatus({ connection: { state: 'connecting' } })
  expect(headline(connecting, [row('storage-filling')], 10)).toMatchObject({ key: 'connecting', worst: 'unknown' })
})
