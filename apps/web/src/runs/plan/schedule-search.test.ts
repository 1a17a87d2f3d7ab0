import { expect, test } from 'vitest'
import { scheduleSearchOf } from './schedule-search.ts'

const power = (vmid: number, action: string) => ({ runbook: 'guest-power' as const, input: { vmid, action } })

test('a plan can be repeated if all its guests get the same schedulable action', () => {
  const batch = (...runs: object[]) => scheduleSearchOf({ runbook: 'many', input: { runs } })
  expect(scheduleSearchOf(power(101, 'shutdown'))).toEqual({ action: 'shutdown', vmids: '101' })
  expect(batch(power(101, 'start'), power(102, 'start'))).toEqual({ action: 'start', vmids: '101,102' })
  expect(batch(power(101, 'start'), power(102, 'shutdown'))).toBeNull()
  expect(scheduleSearchOf(power(101, 'stop'))).toBeNull()
})

test('an update of applications is repeated by name, unless it includes packages', () => {
  const applications = ['notes', 'wiki'].map((name) => ({ vmid: 113, name }))
  const search = (vmids: number[]) => scheduleSearchOf({ runbook: 'guests-update', input: { vmids, applications } })
  expect(search([])).toEqual({ action: 'application-updates', vmids: '113', applications: 'notes,wiki' })
  expect(search([101])).toBeNull()
})
