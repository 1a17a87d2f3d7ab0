import { expect, test } from 'vitest'
import type { Runbook } from './define-runbook.ts'
import { isRunbookOffered, permissionsBeforeReading, permissionsForPlan } from './permissions.ts'

const book: Pick<Runbook, 'permissions'> = {
  permissions: [
    { privilege: 'VM.Allocate' },
    { privilege: 'Sys.Modify', on: '/', beforeReading: true },
    (_, readings) => (readings ? [{ path: '/vms/101', privilege: 'VM.PowerMgmt' }] : []),
    { privilege: 'VM.Snapshot.Rollback', or: 'VM.Snapshot', on: (vmid) => `/vms/${String(vmid)}` },
  ],
}

test('a runbook is offered with all required privileges or their alternatives, whatever a plan adds', () => {
  const isOfferedWith = (...own: string[]) => isRunbookOffered(book, (privilege) => own.includes(privilege))
  expect(isOfferedWith('VM.Allocate', 'Sys.Modify', 'VM.Snapshot')).toBe(true)
  expect(isOfferedWith('Sys.Modify', 'VM.Snapshot', 'VM.PowerMgmt')).toBe(false)
})

test('a plan needs the privileges that have a path, and those that follow from its readings', () => {
  expect(permissionsForPlan(book, 101, true)).toEqual([
    { path: '/', privilege: 'Sys.Modify' },
    { path: '/vms/101', privilege: 'VM.PowerMgmt' },
    { path: '/vms/101', privilege: 'VM.Snapshot.Rollback', or: 'VM.Snapshot' },
  ])
  expect(permissionsBeforeReading(book, 101)).toEqual([{ path: '/', privilege: 'Sys.Modify' }])
})
