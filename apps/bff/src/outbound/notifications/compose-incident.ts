import type { FindingRow, Incident, IncidentProblem, TargetSettings } from '@steward/contracts'
import { causeOfIncident, guestOutcomesOf, incidentLineOf, isAwaited, pastParamsOf } from '@steward/verdicts'
import { isFlapping } from '../../health/incidents/advance-incidents.ts'
import { isDisruption, isSameService, objectOf, sameBootSec } from '../../health/incidents/problem-roles.ts'
import { linkTo, type ClusterLink, type MessageDetail, type NotificationMessage } from './compose.ts'
import type { DueIncident } from './due-incidents.ts'
import { createPhrases, type Phrases } from './phrases.ts'

type Rows = ReadonlyMap<string, FindingRow>
type Text = Pick<NotificationMessage, 'title' | 'lines' | 'severity'>

const maxOtherProblems = 8
const maxListedGuests = 100

export async function composeIncidentMessage(
  due: DueIncident,
  choices: Pick<TargetSettings, 'locale' | 'quiet'>,
  place: ClusterLink & { findings: Rows; now: number },
  shape: MessageDetail = 'full',
): Promise<NotificationMessage> {
  const { part, lead } = due
  const phrases = await createPhrases(choices, place.now)
  const text =
    part.state === 'active' ? describeActive(due, phrases, place) : describeOver(due, phrases, place.findings)
  const cluster = phrases.say('notification:cluster', { name: place.name })
  const { id, state, startedAt, endedAt, cause } = part
  return {
    ...text,
    ...(shape === 'count' && { title: phrases.say(`notification:outage-${state}`) }),
    lines: shape === 'full' ? [...text.lines, cluster] : [],
    link: linkTo(place, part.state === 'active' ? lead : undefined),
    incident: {
      id,
      cluster: place.id,
      state,
      startedAt,
      endedAt,
      cause,
      problems: [...new Set(part.problems.map((problem) => problem.id))],
      guests: part.guests
        .slice(0, maxListedGuests)
        .map((guest) => ({ vmid: guest.vmid, name: guest.name, state: guest.state })),
    },
  }
}

function guestLines(
  incident: Pick<Incident, 'guests' | 'state' | 'problems'>,
  { say, listOf, durationOf }: Phrases,
): string[] {
  return guestOutcomesOf(incident.guests).map(({ outcome, names, node, seconds }) =>
    say(`rules:incident.${incidentLineOf(outcome, incident)}`, {
      names: listOf(names),
      node: node ?? '',
      duration: durationOf(seconds),
    }),
  )
}

const pastTitleOf = (problem: IncidentProblem, { titleOf }: Phrases): string =>
  titleOf({ rule: problem.rule, params: problem.role === 'event' ? problem.params : pastParamsOf(problem) })

/** Names the cause unless the title does. */
function causeLines({ whole }: DueIncident['part'], named: string | undefined, phrases: Phrases): string[] {
  const cause = causeOfIncident(whole)
  // The problem that began an incident is only its cause for a target that was not told of that problem.
  const isKnown = cause === whole.problems[0] && named !== undefined
  const inTitle = whole.problems.find(({ id }) => id === named)
  if (!cause || cause.id === named || isKnown || isSameService(cause, inTitle)) return []
  // After a power cut, each node has the same event.
  const alike = whole.problems.filter(
    ({ rule, role, params }) =>
      role === 'event' && rule === cause.rule && params['because'] === cause.params['because'],
  )
  const nodes = [...new Set(alike.flatMap(({ params }) => params['node']?.toString() ?? []))].toSorted()
  const shown = nodes.length > 1 ? { ...cause, params: { ...cause.params, node: phrases.listOf(nodes) } } : cause
  const title = cause.endedAt === null ? phrases.titleOf(shown) : pastTitleOf(shown, phrases)
  const isOneBoot = alike.every(({ since }) => Math.abs(since - cause.since) < sameBootSec)
  const key = cause.role === 'event' && isOneBoot ? 'notification:causeAt' : 'notification:cause'
  return [phrases.say(key, { title, time: phrases.timeOf(cause.since) })]
}

/** A message that follows its event this soon needs no time. */
const promptSec = 120

function describeActive(
  { part, lead, isLeadKnown, notifiedAt }: DueIncident,
  phrases: Phrases,
  { findings, now }: { findings: Rows; now: number },
): Text {
  const { say, titleOf, listOf } = phrases
  const since =
    now - part.startedAt > promptSec ? [say('notification:since', { time: phrases.timeOf(part.startedAt) })] : []
  if (!lead) {
    const awaited = part.guests.filter(isAwaited)
    const outcome = awaited.some(({ state }) => state === 'down') ? 'down' : 'unknown'
    const title = say(`rules:incident.${outcome}`, { names: listOf(awaited.map(({ name }) => name)) })
    const lines = [
      ...causeLines(part, undefined, phrases),
      ...guestLines(part, phrases).filter((line) => line !== title),
      ...since,
    ]
    return { title, lines, severity: part.severity }
  }
  const cause = causeLines(part, lead.id, phrases)
  const isNamed = (id: string) => id === lead.id || (cause.length > 0 && id === causeOfIncident(part.whole)?.id)
  const others = part.problems.flatMap(({ id, endedAt }) => {
    const row = findings.get(id)
    return row && endedAt === null && !isNamed(id) && !isSameService(row, lead) ? row : []
  })
  const named = new Set([lead, ...others.slice(0, maxOtherProblems)].map(objectOf))
  const guests = part.guests.filter((guest) => !isAwaited(guest) || !named.has(`guest/${guest.vmid}`))
  const lines = guestLines({ ...part, guests }, phrases)
  const alike = others.filter(({ rule }) => rule === lead.rule && lead.subject.kind === 'guest').length
  // A locked phone shows only the title, so it has the news.
  const recovered = guests.filter(({ isMovedByHa, until }) => isMovedByHa && (until ?? 0) > notifiedAt)
  const [news] = guestLines({ ...part, guests: recovered }, phrases)
  const added = isLeadKnown ? others.findLast(isDisruption) : undefined
  const suffix = alike > 0 ? say('notification:problems', { count: alike + 1 }) : (news ?? (added && titleOf(added)))
  return {
    title: [titleOf(lead), ...(suffix === undefined ? [] : [suffix])].join(' · '),
    lines: [
      ...cause,
      ...lines,
      ...others.slice(0, maxOtherProblems).map(phrases.lineOf),
      ...(others.length > maxOtherProblems
        ? [say('notification:more', { count: others.length - maxOtherProblems })]
        : []),
      phrases.detailOf(lead),
      ...(isFlapping(part) ? [say('notification:again', { times: part.recurrences + 1 })] : []),
      ...phrases.remedyLinesOf(lead),
      ...since,
    ],
    severity: lead.severity,
  }
}

function describeOver({ part, event }: DueIncident, phrases: Phrases, findings: Rows): Text {
  const { say, listOf, timeOf, durationOf } = phrases
  const { state, problems, guests, startedAt, seen } = part
  const [first] = problems
  const endedAt = part.endedAt ?? part.causeEndedAt ?? startedAt
  const period = say('notification:period', {
    from: timeOf(startedAt),
    to: timeOf(endedAt),
    duration: durationOf(endedAt - startedAt),
  })
  const names = listOf(guests.map(({ name }) => name))
  const subject = first ? pastTitleOf(first, phrases) : say('notification:outageOf', { names })
  const isOff = (row: FindingRow) => guests.some((guest) => isAwaited(guest) && objectOf(row) === `guest/${guest.vmid}`)
  const stillOpen = [...new Set(problems.flatMap(({ id, role }) => (role === 'event' ? [] : (findings.get(id) ?? []))))]
  const lines = [
    ...causeLines(part, first?.id, phrases),
    ...guestLines(part, phrases),
    ...stillOpen
      .filter((row) => row.state === 'open' && (row.explanation || !isOff(row)))
      .slice(0, maxOtherProblems)
      .map((row) => say('notification:stillOpen', { title: phrases.titleOf(row) })),
  ]
  if (state === 'partly-resolved') {
    const awaited = guests.filter(isAwaited).map(({ name }) => name)
    const title =
      awaited.length > 0
        ? say('rules:incident.leftover', { names: listOf(awaited) })
        : say('notification:partly', { title: subject })
    return { title, lines: [say('notification:over', { title: subject }), period, ...lines], severity: 'warning' }
  }
  if (state === 'closed') {
    const reason = seen ? say('notification:seenBy', { user: seen.by }) : say('notification:notRecovered')
    return {
      title: say('notification:closed', { title: subject }),
      lines: [reason, ...lines, say('notification:since', { time: timeOf(startedAt) })],
      severity: 'notice',
    }
  }
  const cause = causeOfIncident(part)
  // A reboot is not resolved, and the user may still have to look for its reason.
  if (event === 'summary' && cause?.role === 'event')
    return {
      title: say('notification:at', { title: pastTitleOf(cause, phrases), time: timeOf(cause.since) }),
      lines: [say('notification:allBack'), period, ...guestLines(part, phrases)],
      severity: cause.severity,
    }
  const title = first ? say('notification:resolved', { title: subject }) : say('notification:worksAgain', { names })
  return { title, lines: [period, ...lines], severity: 'resolved' }
}
