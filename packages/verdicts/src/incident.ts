import { type Incident, type IncidentGuest, type IncidentProblem, ruleTraitsOf } from '@steward/contracts'

export const hasIncidentEnded = ({ state }: Pick<Incident, 'state'>): boolean =>
  state === 'resolved' || state === 'closed'

/** Whether an incident still waits for this guest. */
export const isAwaited = ({ state }: Pick<IncidentGuest, 'state'>): boolean => state === 'down' || state === 'unknown'

export const causeOfIncident = ({
  problems,
  cause,
}: Pick<Incident, 'problems' | 'cause'>): IncidentProblem | undefined => problems.findLast(({ id }) => id === cause)

/** Headlines with these contexts announce what happens next, which is wrong afterwards. */
const momentaryContexts = new Set<unknown>(['ha', 'back', 'countdown'])

/** The parameters for naming a problem that is over. */
export function pastParamsOf({ params }: Pick<IncidentProblem, 'params'>): IncidentProblem['params'] {
  const { context, ...rest } = params
  return momentaryContexts.has(context) ? rest : params
}

const outcomes = ['down', 'unknown', 'moved-by-ha', 'moved', 'back', 'off', 'removed', 'kept-running'] as const

/** Guests with the same outcome. `seconds`: the longest time for which one of them was down. */
export type GuestOutcome = {
  outcome: (typeof outcomes)[number]
  names: string[]
  node: string | null
  seconds: number
}

const outcomeOf = ({ state, movedTo, isMovedByHa }: IncidentGuest): GuestOutcome['outcome'] =>
  state === 'back' && movedTo !== null ? (isMovedByHa ? 'moved-by-ha' : 'moved') : state

/** What has become of an incident's guests, for one line each. Those that need attention come first. */
export function guestOutcomesOf(guests: readonly IncidentGuest[]): GuestOutcome[] {
  const minutesOf = ({ state, since, until }: IncidentGuest) => (state === 'back' ? ((until ?? since) - since) / 60 : 0)
  const groups = Map.groupBy(guests, (guest) => {
    // A line states one duration, so its guests were down for the same number of minutes, or within a tenth of it.
    const duration = Math.round(8 * Math.log2(Math.max(1, Math.round(minutesOf(guest)))))
    return `${outcomeOf(guest)} ${guest.movedTo} ${duration}`
  })
  return [...groups.values()]
    .flatMap(([first, ...others]): GuestOutcome[] => {
      if (!first) return []
      const all = [first, ...others]
      const seconds = all.reduce((longest, guest) => Math.max(longest, Math.round(minutesOf(guest) * 60)), 0)
      return [
        { outcome: outcomeOf(first), names: all.map(({ name }) => name).toSorted(), node: first.movedTo, seconds },
      ]
    })
    .toSorted((a, b) => outcomes.indexOf(a.outcome) - outcomes.indexOf(b.outcome) || b.seconds - a.seconds)
}

/** The line for an outcome. The guests of a shutdown count as down from its start, although they still run for a while. */
export function incidentLineOf(
  outcome: GuestOutcome['outcome'],
  { state, problems }: Pick<Incident, 'state'> & { problems: readonly Pick<IncidentProblem, 'rule' | 'endedAt'>[] },
): GuestOutcome['outcome'] | 'still-off' | 'stopping' {
  if (outcome !== 'down') return outcome
  if (state !== 'active') return 'still-off'
  return problems.some(({ rule, endedAt }) => ruleTraitsOf(rule).stopsGuests && endedAt === null) ? 'stopping' : 'down'
}
