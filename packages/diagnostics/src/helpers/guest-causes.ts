import type { Explanation, GuestCause, LocalizedText } from '@steward/contracts'
import { phrase } from '../messages/phrases.ts'

/** The cause's detail is only included on request, because it may repeat what only some users may see. */
export function explanationOf(
  { id, title, certainty, remedy, repairs }: GuestCause,
  detail: LocalizedText | null = null,
): Explanation {
  const clause = certainty === 'certain' ? title : phrase('cause-likely', { title })
  const cause = { id, title: clause, isConclusive: true, detail, remedy, commands: [], isGone: false }
  return { cause, lines: [], source: null, ruledOut: [], repairs: repairs.filter(({ kind }) => kind !== 'page') }
}
