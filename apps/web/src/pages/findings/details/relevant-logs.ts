import { type FindingRow, ruleTraitsOf } from '@steward/contracts'

type Problem = Pick<FindingRow, 'rule' | 'subject' | 'params' | 'since'>
type Node = { name: string; state: string; startedAt: number | null }
type Place = { node: string; unit: string | null; at: number }

/** The logs that may explain a problem. Only nodes that answer can be asked, so the others report about a lost one. */
export function relevantLogsOf({ rule, subject, params, since }: Problem, nodes: readonly Node[]): Place[] {
  const answering = nodes.filter(({ state }) => state !== 'offline')
  const name = subject.kind === 'node' ? subject.id.split('/')[0] : (params['node'] ?? params['nodes'])
  const own = answering.find((node) => node.name === String(name).split(', ')[0])
  const { logUnit: unit, isInCorosyncLog, node: state } = ruleTraitsOf(rule)
  if (own && unit !== undefined) {
    const { service } = params
    // Steward notices a reboot only after it.
    const at = state === 'rebooted' ? Math.min(own.startedAt ?? since, since) : since
    return [{ node: own.name, unit: typeof service === 'string' ? service : unit, at }]
  }
  if (!isInCorosyncLog) return []
  return answering.slice(0, 2).map((node) => ({ node: node.name, unit: 'corosync', at: since }))
}
