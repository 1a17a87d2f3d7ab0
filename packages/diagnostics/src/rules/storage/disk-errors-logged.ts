import { showDisks } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { journalMatches, journalRule } from '../../helpers/journal.ts'

/** The kernel sees failing disks and cables long before SMART does. */
export const diskErrorsLogged = defineRule({
  ...journalRule,
  id: 'disk-errors-logged',
  area: 'storage',
  causedBy: [],
  traits: { slows: 'local-disks' },
  needs: ['nodeJournals'],
  repairs: [showDisks],
  check: ({ nodeJournals }) =>
    journalMatches(nodeJournals, ['nvme-not-responding', 'usb-disk-reset', 'disk-io-error', 'sata-link-error']),
})
