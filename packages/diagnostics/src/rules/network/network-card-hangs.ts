import type { FindingRow } from '@steward/contracts'
import { showJournal } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { journalMatches, journalRule } from '../../helpers/journal.ts'
import { isHangRepaired, journalOf } from '../../helpers/offloading.ts'

/** The link of a hanging card stays up, so only the journal shows it. */
export const networkCardHangs = defineRule({
  ...journalRule,
  id: 'network-card-hangs',
  area: 'network',
  causedBy: ['network', 'packages'],
  needs: ['nodeJournals'],
  repairs: [showJournal],
  alsoRepairedBy: ['network-offloading-off'],
  whenAbsent({ subject, inputs }) {
    const journal = journalOf(subject, inputs)
    return journal?.events.some((event) => isHangRepaired(journal, event)) ? 'repaired' : 'obsolete'
  },
  check: ({ nodeJournals }) =>
    journalMatches(
      nodeJournals,
      ['nic-hang', 'nic-timeout'],
      (event, node) => !isHangRepaired(nodeJournals.read.get(node)?.value, event),
    ),
})

export const isHangOf = ({ rule, params }: Pick<FindingRow, 'rule' | 'params'>, ports: readonly string[]): boolean =>
  rule === 'network-card-hangs' && ports.some((port) => Object.values(params).includes(port))
