import { describeCause, matchJournalMessage } from '@steward/causes'
import { buildRepairs } from '@steward/causes/repairs'
import type { AnyRule, RuleMatch } from '../engine/define-rule.ts'
import { evidenceFrom } from '../engine/evidence.ts'
import type { InputReading, JournalEvent, NodeJournal, RuleInput } from '../engine/rule-input.ts'
import { nodeSubject } from './nodes.ts'

/** The shared members of rules that report what a journal has recorded. */
export const journalRule = {
  severity: 'warning',
  effects: { optOut: { from: 'dependents', reason: 'a past event on the node does not decide what works now' } },
  pastEvent: 'expires',
  fix: 'read-journal',
  whenAbsent: () => 'obsolete',
} as const satisfies Partial<AnyRule>

type Place = { node: string; journal: InputReading<NodeJournal>; vmid?: number | undefined }

/** A problem from events, of which the first names its cause. Nothing from the journal goes outside `explanation`. */
export function journalMatch(events: readonly JournalEvent[], { node, journal, vmid }: Place): RuleMatch[] {
  const explained = events.slice(0, 5).flatMap((event) => {
    const found = matchJournalMessage(event.program, event.text)
    return found ? [{ event, found, cause: describeCause(found) }] : []
  })
  const [first] = explained
  if (!first) return []
  const { event, found, cause } = first
  const began = Math.max(...events.map(({ at }) => at))
  const lines = explained.map((other) => ({
    at: other.event.at,
    text: `${other.event.program}: ${other.event.text}`,
    meaning: other.cause.title,
  }))
  return [
    {
      // Other rules name these subjects as their effects.
      subject: nodeSubject(node, /^(?:nic|nfs)(?=-)/.exec(event.cause)?.[0] ?? 'journal'),
      began,
      params: { node },
      evidence: [evidenceFrom(journal, 'logged at', began)],
      explanation: {
        cause,
        lines: lines.toSorted((a, b) => a.at - b.at),
        source: { kind: 'journal', node, at: event.at },
        ruledOut: [],
        repairs: buildRepairs(found.definition.repairs ?? [], { ...found.context, node, vmid }),
      },
    },
  ]
}

/** One problem for each node that has logged one of these causes, which are listed with the most relevant first. */
export const journalMatches = (
  journals: RuleInput['nodeJournals'],
  causes: readonly string[],
  counts: (event: JournalEvent, node: string) => boolean = () => true,
): RuleMatch[] =>
  [...journals.read].flatMap(([node, journal]) =>
    journalMatch(
      causes.flatMap((cause) => journal.value.events.filter((event) => event.cause === cause && counts(event, node))),
      { node, journal },
    ),
  )
