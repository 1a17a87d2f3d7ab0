import { hasIncidentEnded } from '@steward/verdicts'
import { params } from '../../changes/runs/testing/world.ts'
import type { Lab, SentMessage } from './lab.ts'
import type { Truth } from './truth.ts'

/** The texts of the problems and incidents that notifications have reported, and not called over since. */
export function standingAlarms(messages: readonly SentMessage[]): string[] {
  const alarms = new Map<string, string>()
  for (const { title, text, incident } of messages) {
    if (incident) {
      if (hasIncidentEnded(incident)) alarms.delete(incident.id)
      else alarms.set(incident.id, `${alarms.get(incident.id) ?? ''}\n${title}\n${text}`)
      continue
    }
    const bundled = text.split('\n').filter((line) => /^(Critical|Warning|Resolved): /.test(line))
    for (const line of bundled.length > 0 ? bundled : [title]) {
      const problem = line.replace(/^(Critical|Warning|Resolved): /, '')
      if (line.startsWith('Resolved: ')) alarms.delete(problem)
      else alarms.set(problem, problem)
    }
  }
  return [...alarms.values()]
}

const faultsIn = ({ guests, nodes, storages, undeliveredJobs, backups }: Truth): unknown[] => [
  ...[...guests, ...nodes, ...storages].filter(({ fault }) => fault !== null),
  ...undeliveredJobs,
  ...backups.filter(({ damaged }) => damaged),
]

function falseClaimsOf({ title, severity, incident, truths }: SentMessage): string[] {
  const holds = (claim: (truth: Truth) => boolean) => truths.some(claim)
  const isAlarm = severity === 'critical' || severity === 'warning'
  if (incident?.state === 'active' && isAlarm && !holds((truth) => faultsIn(truth).length > 0))
    return [`“${title}” was sent while everything worked`]
  const works = (vmid: number, truth: Truth) => truth.guests.find((guest) => guest.vmid === vmid)?.fault === null
  const guests = (incident?.guests ?? []).flatMap(({ vmid, name, state }) => {
    if (state === 'down' && !holds((truth) => !works(vmid, truth))) return `“${title}” calls ${name} down, but it works`
    const isCalledFine = incident?.state === 'resolved' && (state === 'back' || state === 'kept-running')
    return isCalledFine && !holds((truth) => works(vmid, truth)) ? `“${title}” calls ${name} back, but it is not` : []
  })
  const [, node] = /^Resolved: (\w+) is offline/.exec(title) ?? []
  const isBack = holds(({ nodes }) => nodes.every(({ name, fault }) => name !== node || fault === null))
  return [...guests, ...(isBack ? [] : [`“${title}” was sent while the node was off`])]
}

const severities = ['notice', 'warning', 'critical']

/** The messages that were not true when they were sent, and the incidents that have sent too many. */
export async function findBadMessages({ messages, world }: Lab): Promise<string[]> {
  const { incidents } = await world.root.call('listIncidents', { params })
  const tooMany = incidents.flatMap(({ id, failures }) => {
    const sent = messages.filter(({ incident }) => incident?.id === id)
    const ranks = sent.map(({ severity }) => severities.indexOf(severity))
    const rises = ranks.filter((rank, index) => index > 0 && rank > Math.max(...ranks.slice(0, index))).length
    // The quorum is lost as a consequence, and each further node or guest that fails by itself is another cause.
    const causes = Math.max(1, failures.filter((object) => object !== 'cluster').length)
    return sent.length > 2 + causes + rises ? `one incident sent: ${sent.map(({ title }) => title).join(' | ')}` : []
  })
  return [...messages.flatMap(falseClaimsOf), ...tooMany]
}

/** Accepts whatever is still broken, and returns the incidents whose end is not sent even then. */
export async function findUnfinishedIncidents(lab: Lab): Promise<string[]> {
  const { root } = lab.world
  for (const incident of (await root.call('listIncidents', { params })).incidents)
    if (!hasIncidentEnded(incident)) await root.call('markIncidentSeen', { params, body: { id: incident.id } })
  const begun = new Set(lab.messages.map(({ incident }) => incident?.id))
  const unfinished = () =>
    [...Map.groupBy(lab.messages, ({ incident }) => incident?.id)].flatMap(([id, sent]) =>
      id !== undefined && begun.has(id) && sent.at(-1)?.incident?.state === 'active'
        ? `“${sent[0]?.title}” never ended`
        : [],
    )
  for (let steps = 0; steps < 6 && unfinished().length > 0; steps += 1) await lab.stepInSync(15)
  return unfinished()
}
