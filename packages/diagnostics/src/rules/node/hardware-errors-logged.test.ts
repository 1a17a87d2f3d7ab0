import { expect, test } from 'vitest'
import { subjectsOf } from '../../testing/inputs.ts'
import { journalEvent, journalInputs } from '../../testing/journal.ts'
import { hardwareErrorsLogged } from './hardware-errors-logged.ts'

test.each([
  ['mce: [Hardware Error]: Machine check events logged', 1],
  ['pcieport 0000:00:1c.0: PCIe Bus Error: severity=Uncorrectable (Fatal)', 1],
  ['pcieport 0000:00:1c.0: PCIe Bus Error: severity=Correctable, type=Physical Layer', 0],
])('"%s" gives %i problems', (text, count) => {
  expect(subjectsOf(hardwareErrorsLogged, journalInputs([journalEvent(text)]))).toHaveLength(count)
})
