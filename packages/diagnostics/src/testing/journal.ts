import { matchJournalMessage } from '@steward/causes'
import type { JournalEvent, NodeJournal, RuleInput } from '../engine/rule-input.ts'
import { keyedTestReadings, now } from './inputs.ts'

export function journalEvent(text: string, more: Partial<JournalEvent> = {}): JournalEvent {
  const { program = 'kernel', at = now - 60 } = more
  const found = matchJournalMessage(program, text)
  if (!found) throw new Error(`not in the catalogue: ${text}`)
  return { at, program, text, cause: found.definition.id, values: found.context.values, times: [at], ...more }
}

/** The journal of alder. */
export const journalInputs = (
  events: JournalEvent[],
  more: Partial<NodeJournal> = {},
): Pick<RuleInput, 'nodeJournals'> => ({
  nodeJournals: keyedTestReadings({ alder: { events, lastBoot: null, skippedAt: null, cursor: null, ...more } }),
})
