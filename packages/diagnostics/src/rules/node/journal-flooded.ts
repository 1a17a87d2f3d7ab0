import { showJournal } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/** Steward skips lines of such a journal, so the silence of the other rules proves less. */
export const journalFlooded = defineRule({
  id: 'journal-flooded',
  area: 'node',
  severity: 'notice',
  causedBy: [],
  needs: ['nodeJournals'],
  onlyInTests: 'the simulator keeps too few lines',
  fix: 'read-journal',
  repairs: [showJournal],
  check: ({ nodeJournals }, { passed }) =>
    [...nodeJournals.read].flatMap(([node, journal]) => {
      const { skippedAt } = journal.value
      if (skippedAt === null || passed(skippedAt, 3600)) return []
      return [
        {
          subject: nodeSubject(node, 'journal'),
          params: { node },
          evidence: [evidenceFrom(journal, 'logged at', skippedAt)],
        },
      ]
    }),
})
