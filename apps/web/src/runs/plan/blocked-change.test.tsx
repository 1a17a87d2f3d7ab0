import { expect, test } from 'vitest'
import { serverNow } from '../../api/index.ts'
import { blockedBefore, mainRequestOf, rememberBlocked } from './blocked-change.ts'

const removal = { runbook: 'guest-delete', input: { vmid: 101 } } as const

test('the input of a prepared change is edited in the form of its main change', () => {
  expect(mainRequestOf({ runbook: 'prepared-change', input: { first: 'shutdown', ...removal } })).toEqual(removal)
  expect(mainRequestOf(removal)).toEqual(removal)
})

test('only the run that has removed the obstacle leads back to the blocked plan', () => {
  rememberBlocked('home', { ...removal, title: { key: 'delete.title' } }, 'guest-config')
  const run = { runbook: 'guest-config', state: 'succeeded', startedAt: serverNow() } as const
  expect(blockedBefore('home', run)).toMatchObject(removal)
  expect(blockedBefore('office', run)).toBeNull()
  expect(blockedBefore('home', { ...run, state: 'failed' })).toBeNull()
  expect(blockedBefore('home', { ...run, runbook: 'guest-power' })).toBeNull()
  expect(blockedBefore('home', { ...run, startedAt: run.startedAt - 3600 })).toBeNull()
})

test('the fields of a guest that a batch skips are those of its own change', () => {
  const runs = [101, 102].map((vmid) => ({ runbook: 'guest-migrate', input: { vmid, target: 'birch' } }))
  expect(mainRequestOf({ runbook: 'many', input: { runs } }, '102')).toEqual(runs[1])
})
