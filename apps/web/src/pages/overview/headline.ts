import { type ClusterStatus, type FindingRow, ruleTraitsOf } from '@steward/contracts'
import { openProblems, type Problem } from '../../cluster/index.ts'

type Texts = 'endpoint' | 'cluster' | 'time'
type NumberParams = 'online' | 'nodes' | 'running'

/** Names and numbers for the strings about the cluster. */
export type HeadlineParams = Readonly<
  Partial<Record<Texts, string> & Record<NumberParams, string | number> & { count: number }>
>

const nothing: Required<HeadlineParams> = {
  endpoint: '',
  cluster: '',
  time: '?',
  online: '?',
  nodes: '?',
  running: '?',
  count: 1,
}

/** Fills in every parameter, so that any string of a group can be formatted with the result. */
export const withDefaultParams = (params: HeadlineParams): Required<HeadlineParams> => ({ ...nothing, ...params })

/**
 * The headline of the overview. It adds no judgement of its own: it shows whether the cluster can be read, the findings
 * of the rules, and whether all rules could run.
 */
export type Headline = {
  key:
    | 'away'
    | 'slow'
    | 'service'
    | 'certificate'
    | 'reinstalled'
    | 'token'
    | 'waiting'
    | 'joined'
    | 'stale'
    | 'one'
    | 'incident'
    | 'connecting'
    | 'checking'
    | 'so-far'
    | 'partly'
    | 'well'
  worst: 'fine' | 'warn' | 'critical' | 'unknown'
  params: HeadlineParams
  /** With `one`: the problem that is the headline. Unknown as `worst`: it may be over in a moment. */
  problem: Problem | null
}

const say = (key: Headline['key'], worst: Headline['worst'], params: HeadlineParams = {}): Headline => ({
  key,
  worst,
  params,
  problem: null,
})

type Known = { findings: readonly FindingRow[] | null; now: number; isStale: boolean }

/**
 * `findings` is null until they have arrived, which does not mean that there are none. Stale data is still reported if
 * something was wrong, but not as "no problems".
 */
export function headlineOf(cluster: ClusterStatus, { findings, now, isStale }: Known): Headline {
  const { connection, judgement } = cluster
  if (connection.state === 'away')
    return connection.cause === 'slow' ? say('slow', 'unknown') : say(connection.cause ? 'service' : 'away', 'critical')
  if (cluster.reinstalled?.isMember === false)
    return say('reinstalled', 'critical', { endpoint: cluster.reinstalled.node })
  if (connection.state === 'certificate-changed')
    return say('certificate', 'critical', { endpoint: connection.endpoint })
  if (connection.state === 'token-refused') return say('token', 'critical')
  if (connection.state === 'waiting-for-sign-in') return say('waiting', 'unknown')
  if (connection.state === 'joined') return say('joined', 'unknown', { cluster: connection.name })
  // The problems are those from before a restart, and something worse may have happened since.
  if (connection.state === 'connecting') return say('connecting', 'unknown')
  if (findings === null) return say('checking', 'unknown')
  const { grave, pending } = openProblems(findings, now)
  const [first] = grave
  if (first)
    return {
      ...say('one', first.severity === 'critical' ? 'critical' : 'warn', { count: grave.length - 1 }),
      problem: first,
    }
  // HA or a node may be about to start them, so no rule has a problem yet.
  const awaited = (cluster.incidents ?? []).reduce((sum, incident) => sum + incident.awaited, 0)
  if (awaited > 0) return say('incident', 'warn', { count: awaited })
  const [unconfirmed, ...others] = pending.filter(({ rule }) => !ruleTraitsOf(rule).isOftenBrief)
  if (unconfirmed) return { ...say('one', 'unknown', { count: others.length }), problem: unconfirmed }
  if (!judgement.complete) return say('so-far', 'unknown')
  if (judgement.unchecked.length > 0) return say('partly', 'unknown', { count: judgement.unchecked.length })
  if (isStale) return say('stale', 'unknown')
  return say('well', 'fine')
}

/** Whether HA will restart its guests of this problem's node. It does nothing without quorum, or while disarmed. */
export const willHaRecover = (
  { rule, params }: FindingRow,
  quorum: ClusterStatus['quorum']['state'],
  all: readonly FindingRow[],
): boolean =>
  ruleTraitsOf(rule).node === 'offline' &&
  params['context'] !== 'back' &&
  quorum === 'quorate' &&
  !all.some((other) => other.resolvedAt === null && ruleTraitsOf(other.rule).stopsHa)
