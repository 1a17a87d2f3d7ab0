import type { ProblemSubject } from '../engine/define-rule.ts'
import { isMissingInput, type JournalEvent, type NodeJournal, type RuleInputs } from '../engine/rule-input.ts'

/** Whether a card's offloading was turned off after this fault of it. */
export const isHangRepaired = (
  journal: NodeJournal | undefined,
  { values, at }: Pick<JournalEvent, 'values' | 'at'>,
): boolean => (journal?.offloadingOffAt?.get(String(values['interface'])) ?? -1) >= at

export const journalOf = ({ id }: ProblemSubject, { nodeJournals }: RuleInputs): NodeJournal | undefined =>
  isMissingInput(nodeJournals) ? undefined : nodeJournals.read.get(id.split('/')[0] ?? '')?.value
