import type { FindingRow, Incident, IncidentProblem } from '@steward/contracts'
import { isAboutUps, rules } from '@steward/diagnostics'
import { nodeVerdict } from '@steward/verdicts'
import { isIntended } from '../problems/expected-problems.ts'
import type { IncidentFacts } from './facts.ts'

const declaredRoles = new Map(rules.map(({ id, incident }) => [id, incident]))

/** Whether a problem says that something has stopped working or answering. */
export const isDisruption = (row: Pick<FindingRow, 'rule' | 'impact' | 'severity'>): boolean => {
  const declared = declaredRoles.get(row.rule)
  return declared ? declared === 'begins' && row.severity !== 'notice' : row.impact === 'outage' && !isIntended(row)
}

/** The time of the boot that a problem explains; null for other problems. */
export const explainedBootOf = ({ rule, params }: Pick<FindingRow, 'rule' | 'params'>): number | null =>
  declaredRoles.get(rule) === 'explains' && typeof params['bootedAt'] === 'number' ? params['bootedAt'] : null

/** Boot times are derived from uptimes, which are read some seconds apart. */
export const sameBootSec = 60

/** A problem keeps its ID when it returns, and then belongs to another incident. */
export function isOccurrence(problem: IncidentProblem, row: FindingRow): boolean {
  if (problem.id !== row.id) return false
  const bootedAt = explainedBootOf(row)
  if (bootedAt !== null) return Math.abs(bootedAt - (explainedBootOf(problem) ?? 0)) < sameBootSec
  // A problem can also stop being an outage while it stays open, and become one again.
  return (
    problem.since === row.since &&
    (problem.endedAt === null || problem.isUnseen === true || (row.resolvedAt ?? Infinity) <= problem.endedAt)
  )
}

/** The object that a problem is about, as in an incident's `failures`. */
export function objectOf({ subject: { kind, id }, params }: Pick<FindingRow, 'subject' | 'params'>): string {
  if (kind === 'cluster') return isAboutUps({ subject: { kind, id } }) ? id : kind
  if (kind === 'storage') return `storage/${params['storage'] ?? id}`
  return kind === 'node' || kind === 'guest' ? `${kind}/${id.split('/')[0]}` : `${kind}/${id}`
}

export const idsOf = (kind: 'node' | 'guest' | 'storage', objects: readonly string[]): string[] =>
  objects.flatMap((object) => (object.startsWith(`${kind}/`) ? object.slice(kind.length + 1) : []))

/** A problem of the whole cluster includes the nodes that are missing, or all if none answers. */
export function failuresOf(row: FindingRow, { nodes, isReadable }: IncidentFacts): string[] {
  const object = objectOf(row)
  if (object !== 'cluster') return [object]
  const missing = [...nodes.values()].filter(
    (node) => !node.ghost && (!isReadable || nodeVerdict(node).state === 'down'),
  )
  return [object, ...missing.map(({ name }) => `node/${name}`)]
}

/** A stopped service is found both in the node's list of services and by its effects. */
export const isSameService = (
  { params }: Pick<FindingRow, 'params'>,
  other: Pick<FindingRow, 'params'> | undefined,
): boolean => params['service'] !== undefined && ['node', 'service'].every((key) => params[key] === other?.params[key])

/** A fault that stopped no guest and has been repaired. Its effects may still fade, but it accounts for no new outage. */
export const isRepairedMinorFault = ({ problems, guests, cause }: Incident): boolean =>
  guests.length === 0 &&
  problems.every(({ impact, role }) => impact !== 'outage' && role !== 'event') &&
  problems.every(({ id, endedAt, isUnseen }) => id !== cause || (endedAt !== null && !isUnseen))
