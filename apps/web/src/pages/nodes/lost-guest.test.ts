import { expect, test } from 'vitest'
import { restoreFormSearch } from './lost-guest.ts'

test('a backup under a former VMID is restored by its volume', () => {
  const backup = { node: 'ash', storage: 'nas', takenAt: 1 }
  expect(restoreFormSearch('152', backup)).toEqual({ runbook: 'guest-restore-elsewhere', vmid: '152' })
  expect(restoreFormSearch('152', { ...backup, archive: 'nas:backup/150' })).toEqual({
    runbook: 'backup-restore',
    given: { archive: 'nas:backup/150', from: 'ash' },
  })
})
