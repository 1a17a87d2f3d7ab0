import { expect, test } from 'vitest'
import { findingsOf } from '../../testing/inputs.ts'
import { journalEvent, journalInputs } from '../../testing/journal.ts'
import { diskErrorsLogged } from './disk-errors-logged.ts'

test('a dead controller and its I/O errors are one problem, named after the controller', () => {
  const events = [
    journalEvent('I/O error, dev nvme0n1, sector 8 op 0x0:(READ)'),
    journalEvent('nvme nvme0: controller is down; will reset'),
  ]
  expect(findingsOf(diskErrorsLogged, journalInputs(events))).toMatchObject([
    { explanation: { cause: { id: 'nvme-not-responding' }, lines: [{}, {}] } },
  ])
})
