import type { Incident } from '@steward/contracts'
import { guestOutcomesOf, incidentLineOf, type GuestOutcome } from '@steward/verdicts'
import { formatNameList, translateIncidentLine } from '../../cluster/index.ts'
import { formatDuration } from '../../format/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

export type IncidentLine = { outcome: GuestOutcome['outcome']; text: string }

/** What has become of an incident's guests, in the words of its notifications. Needs the rules' strings. */
export const incidentLinesOf = (t: T, incident: Pick<Incident, 'guests' | 'state' | 'problems'>): IncidentLine[] =>
  guestOutcomesOf(incident.guests).map(({ outcome, names, node, seconds }) => ({
    outcome,
    text: translateIncidentLine(t, incidentLineOf(outcome, incident), {
      names: formatNameList(t, names),
      node: sanitizeInlineName(node ?? ''),
      duration: formatDuration(seconds, localeOf(t)),
    }),
  }))
