import { expect, test } from 'vitest'
import { accessFilterOf } from '../../pve/permissions/visibility.ts'
import { isBrokenByUpdate, isBrokenDuringUpdate, updateProblemsOf } from './problems.ts'

test('a problem, and so its notification, has no line of the guest’s log', () => {
  const report = {
    packages: [{ name: 'nginx', to: '2' }],
    install: { state: 'succeeded', log: 'mysql -phunter2' },
    verdicts: { check: { kind: 'broken', lost: ['nginx'], error: 'redis-cli -a hunter2' } },
    rollback: null,
  }
  const records = {
    guest: () => ({}),
    host: () => null,
    reports: () => [{ report }],
    isRunning: () => false,
    isFollowedUp: () => false,
  }
  const { failed } = updateProblemsOf({} as never, [{ vmid: 101 }], records as never, { now: 0, backupsOn: () => [] })
  expect(failed).toMatchObject([{ outcome: 'broken', broken: 'nginx' }])
  expect(JSON.stringify(failed)).not.toContain('hunter2')
})

test.each([
  [['VM.Audit'], false],
  [['VM.Audit', 'Sys.Audit', 'Datastore.Audit'], false],
  [['VM.Audit', 'VM.Console'], true],
])('with %j, a problem names packages: %s', (privileges, isNamed) => {
  const held = Object.fromEntries(privileges.map((name) => [name, 1]))
  const access = accessFilterOf('ann@pve', { '/': held, '/vms': held, '/nodes': held, '/storage': held }, new Set())
  const subject = { kind: 'guest', id: '101' }
  const row = { rule: 'guest-update-failed', subject, params: { packages: 'nginx' }, evidence: ['nginx'] }
  const seen = access.row.findings(row as never)
  expect(seen).toMatchObject({ subject })
  expect(JSON.stringify(seen).includes('nginx')).toBe(isNamed)
})

test.each([
  [{}, true],
  [{ isResolved: true }, false],
  [{ verdicts: { check: { kind: 'unknown' } } }, false],
  [{ rollback: 'done', verdicts: { 'check-rollback': { kind: 'works' } } }, false],
])('after a breaking update with %j, the guest counts as broken: %s', (changes, expected) => {
  const report = {
    packages: [{}],
    install: { state: 'succeeded' },
    verdicts: { check: { kind: 'broken', lost: [] } },
    ...changes,
  }
  const records = { guest: () => ({}), reports: () => [{ report }], isRunning: () => false }
  expect(isBrokenByUpdate({} as never, 101, records as never)).toBe(expected)
})

test.each([
  [{}, false],
  [{ check: { kind: 'broken', lost: [] } }, true],
  [{ check: { kind: 'broken', lost: [] }, 'check-restart': { kind: 'works' } }, false],
])('during an update with the checks %j, the guest counts as broken: %s', (verdicts, expected) => {
  const report = { packages: [{}], install: { state: 'succeeded' }, verdicts }
  const records = { guest: () => ({}), reports: () => [{ report }], isRunning: () => true }
  expect(isBrokenDuringUpdate({} as never, 101, records as never)).toBe(expected)
})

test.each([
  ['works', true, []],
  ['broken', true, ['broken']],
  ['works', false, ['check-failed']],
])('the rollback of an application that %s, under way: %s, is reported as %j', (kind, isUnderWay, outcomes) => {
  const report = {
    application: { name: 'notes' },
    packages: [{}],
    install: { state: 'succeeded' },
    verdicts: { check: { kind, lost: [] } },
    rollback: 'done',
  }
  const records = {
    guest: () => null,
    host: () => ({ listing: { projects: [{ name: 'notes', containers: [] }], containers: [] } }),
    reports: () => [{ report }],
    isRunning: () => false,
    isFollowedUp: () => isUnderWay,
  }
  const { failed } = updateProblemsOf({} as never, [{ vmid: 101 }], records as never, { now: 0, backupsOn: () => [] })
  expect(failed.map(({ outcome }) => outcome)).toEqual(outcomes)
})
