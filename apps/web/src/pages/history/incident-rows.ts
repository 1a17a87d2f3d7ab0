import type { HistoryProblem, Incident } from '@steward/contracts'
import { causeOfIncident, hasIncidentEnded, pastParamsOf } from '@steward/verdicts'
import { translateRuleString } from '../../cluster/index.ts'
import { incidentLinesOf } from '../findings/index.ts'
import { problemRow, type ActivityRow, type ActivityContext } from './activity-rows.ts'
import type { Intent } from './intents.ts'

/** A problem is recorded when it is confirmed, and a guest's return with the next reading. */
const lagSec = 120

const isDuring = ({ startedAt, endedAt }: Incident, at: number): boolean =>
  at >= startedAt - lagSec && at <= (endedAt ?? Infinity) + lagSec

/** Whether an incident's row stands for this problem. The cause of a reboot may be found some minutes later. */
export const includesProblem = (incident: Incident, { id, at }: HistoryProblem): boolean =>
  incident.problems.some(
    (problem) => problem.id === id && (isDuring(incident, at) || Math.abs(at - problem.since) <= 5 * lagSec),
  )

/** Whether an incident's row stands for this event. What a user did meanwhile keeps its own row. */
export function includesEvent(incident: Incident, intent: Intent): boolean {
  if (!('change' in intent) || !isDuring(incident, intent.at)) return false
  const { kind, id, what } = intent.change
  if (what === 'new' || what === 'gone') return false
  const guest = kind === 'guest' ? incident.guests.find(({ vmid }) => String(vmid) === id) : undefined
  return guest ? intent.at <= (guest.until ?? Infinity) + lagSec : incident.failures.includes(`${kind}/${id}`)
}

/** One row for a whole outage. `listed`: the problems that still have their page. */
export function incidentRow(incident: Incident, listed: ReadonlySet<string>, context: ActivityContext): ActivityRow[] {
  const { t } = context
  const { id, problems, severity, startedAt, endedAt, seen } = incident
  const [first] = problems
  const cause = causeOfIncident(incident)
  if (!first || !cause) return []
  const titleOf = (problem: typeof first) => translateRuleString(t, problem.rule, 'says', pastParamsOf(problem))
  const isPast = hasIncidentEnded(incident)
  const row = problemRow(
    { ...first, params: pastParamsOf(first), severity, at: startedAt, endedAt: isPast ? endedAt : null },
    false,
    context,
  )
  const lines = [
    ...(cause === first ? [] : [t('history:incidentCause', { title: titleOf(cause) })]),
    ...incidentLinesOf(t, incident).map(({ text }) => text),
    ...(seen ? [t('history:incidentSeen', { user: seen.by })] : []),
  ]
  const link = listed.has(cause.id) ? problemRow({ ...cause, at: startedAt }, true, context).link : row.link
  return [
    {
      ...row,
      key: `incident ${id}`,
      link,
      lines,
      folded: [...problems.map(titleOf), ...incident.guests.map(({ name }) => name)],
    },
  ]
}
