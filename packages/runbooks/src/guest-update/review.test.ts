import { expect, test } from 'vitest'
import { testWarnings } from '../testing/step-tables.ts'
import { newReport, resultOfUpdate } from './report.ts'
import { wasReverted } from './review.ts'
import { count, install, label, settings, update } from './testing/situations.ts'

const nginx = { name: 'nginx', from: '1', to: '2', isSecurity: false }
const report = {
  ...newReport({ label, packages: [nginx], digest: 'd1', isHeldBack: false }),
  install,
  verdicts: { check: { kind: 'works' as const } },
}

test('an update is reverted if the old versions are back without its own rollback', () => {
  expect(wasReverted(report, [nginx])).toBe(true)
  expect(wasReverted(report, [{ ...nginx, from: '0.9' }])).toBe(true)
  expect(wasReverted(report, [])).toBe(false)
  expect(wasReverted(report, [{ ...nginx, from: '2', to: '3' }])).toBe(false)
  expect(wasReverted({ ...report, rollback: 'done' }, [nginx])).toBe(false)
})

test('a reverted update does not count as installed', () => {
  expect(resultOfUpdate({ ...report, wasReverted: true }).outcome).toBe('not-installed')
})

const obstacle = { key: 'guest-update.count-interrupted' }

testWarnings('guest-update', update('user'), [
  [
    'the last check failed',
    { 'guestUpdate.stored': { settings, count, obstacle, output: 'E: full' } },
    'guest-update.last-check-failed',
  ],
])
