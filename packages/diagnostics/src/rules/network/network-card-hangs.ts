import { defineRule } from '../../engine/define-rule.ts'
import { showJournal } from '@steward/causes/repairs'
import { journalMatches, journalRule } from '../../helpers/journal.ts'

/** The link of a hanging card stays up, so only the journal shows it. */
export const networkCardHangs = defineRule({
  ...journalRule,
  id: 'network-card-hangs',
  area: 'network',
  needs: ['nodeJournals'],
  repairs: [showJournal],
  check: ({ nodeJournals }) => journalMatches(nodeJournals, ['nic-hang', 'nic-timeout']),
})
