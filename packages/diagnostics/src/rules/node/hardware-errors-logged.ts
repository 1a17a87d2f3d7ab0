import { defineRule } from '../../engine/define-rule.ts'
import { journalMatches, journalRule } from '../../helpers/journal.ts'

/** Corrected PCIe errors are left out: many healthy boards log them all day. */
export const hardwareErrorsLogged = defineRule({
  ...journalRule,
  id: 'hardware-errors-logged',
  area: 'node',
  causedBy: [],
  needs: ['nodeJournals'],
  repairs: { manual: 'the hardware has to be tested or replaced' },
  check: ({ nodeJournals }) =>
    journalMatches(
      nodeJournals,
      ['memory-error', 'machine-check', 'pcie-error'],
      ({ values }) => !String(values['severity']).startsWith('Correct'),
    ),
})
