import type { RunCheck } from '@steward/contracts'
import { expect, test } from 'vitest'
import { groupChecks } from './group-checks.ts'

const check = (id: string, level: RunCheck['level'], key: string): RunCheck => ({ id, level, says: { key } })

test('blocking checks come first, and equal checks of many guests become one line', () => {
  const lines = groupChecks([
    check('many', 'ok', 'many.can'),
    check('101/listens', 'warning', 'power.acpi-only'),
    check('104/lock', 'warning', 'check.lock'),
    check('106/listens', 'warning', 'power.acpi-only'),
    check('quorum', 'block', 'check.quorum-lost'),
  ])
  expect(lines.map(({ says, of }) => [says.key, of])).toEqual([
    ['check.quorum-lost', []],
    ['power.acpi-only', ['101', '106']],
    ['check.lock', ['104']],
    ['many.can', []],
  ])
})

test('checks of one run stay apart, also where they say the same', () => {
  expect(groupChecks([check('task-a', 'block', 'x'), check('task-b', 'block', 'x')])).toHaveLength(2)
})

test('a guest that is left out of a batch is marked so, even if others get the same text as a warning', () => {
  const lines = groupChecks(
    [check('101/lock', 'warning', 'check.lock'), check('104/lock', 'warning', 'check.lock')],
    new Set(['101']),
  )
  expect(lines.map(({ of, leftOut }) => [of, leftOut])).toEqual([
    [['104'], true],
    [['101'], false],
  ])
})

test('guests that fail the same check get one batch as their way out, and no link to a single guest', () => {
  const locked = (vmid: number): Parameters<typeof groupChecks>[0][number] => ({
    id: `${vmid}/lock`,
    level: 'warning',
    says: { key: 'check.lock' },
    waysOut: [
      { kind: 'page', label: { key: 'way.page-guest' }, page: 'guest', id: String(vmid) },
      { kind: 'page', label: { key: 'way.page-tasks' }, page: 'tasks', id: null },
      {
        kind: 'steps',
        label: { key: 'way.unlock-first' },
        runbook: 'prepared-change',
        input: { first: 'unlock', input: { vmid } },
      },
    ],
  })
  const runs = [101, 102].map((vmid) => ({ runbook: 'guest-clear-lock', input: { vmid } }))
  expect(groupChecks([locked(101), locked(102)])[0]?.waysOut).toMatchObject([
    { page: 'tasks' },
    { label: { key: 'way.unlock' }, runbook: 'many', input: { runs } },
  ])
})

test('a skipped guest shows only its reason, with a way out that keeps the other guests in the change', () => {
  const input = { first: 'unlock', input: { vmid: 102 } }
  const waysOut = [{ kind: 'steps' as const, label: { key: 'way.unlock-first' }, runbook: 'prepared-change', input }]
  const lines = groupChecks(
    [
      { id: '102/lock', level: 'warning', says: { key: 'check.lock' }, waysOut },
      { id: '102/restart', level: 'warning', says: { key: 'migrate.restarts' } },
    ],
    new Set(['101']),
  )
  expect(lines).toMatchObject([{ waysOut: [{ runbook: 'guest-clear-lock', input: { vmid: 102 } }] }])
})
