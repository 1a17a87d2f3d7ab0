import type { Incident } from '@steward/contracts'

/** After the clock was set back, an incident would otherwise not end until its times have come again. */
export function clampIncidentTimes(incident: Incident, now: number): Incident {
  if (incident.updatedAt <= now) return incident
  const clamp = (at: number | null) => at && Math.min(at, now)
  const { startedAt, causeEndedAt, endedAt, problems, guests } = incident
  return {
    ...incident,
    startedAt: Math.min(startedAt, now),
    updatedAt: now,
    causeEndedAt: clamp(causeEndedAt),
    endedAt: clamp(endedAt),
    problems: problems.map((problem) => ({
      ...problem,
      since: Math.min(problem.since, now),
      endedAt: clamp(problem.endedAt),
    })),
    guests: guests.map((guest) => ({ ...guest, since: Math.min(guest.since, now), until: clamp(guest.until) })),
  }
}
