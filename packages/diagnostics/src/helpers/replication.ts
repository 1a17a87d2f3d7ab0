import type { NodeWithoutMetrics } from '@steward/contracts'
import type { ProblemSubject } from '../engine/define-rule.ts'
import type { KeyedReadings, RuleInput, InputReading, ReplicationJob } from '../engine/rule-input.ts'
import { readingsOfOnlineNodes } from './nodes.ts'

export type NodeReplicationJob = {
  job: ReplicationJob
  part: InputReading<readonly ReplicationJob[]>
  guest: string
  source: string
  target: NodeWithoutMetrics | undefined
  subject: ProblemSubject
}

/** The replication jobs of online nodes. Each node lists the jobs for which it is the source. */
export function replicationJobsOf(
  part: KeyedReadings<readonly ReplicationJob[]>,
  nodes: RuleInput['nodes'],
): NodeReplicationJob[] {
  const byName = new Map(nodes.value.map((node) => [node.name, node]))
  return readingsOfOnlineNodes(part, nodes).flatMap(({ node, part: read }) =>
    read.value
      .filter((job) => job.source === undefined || job.source === node.name)
      .map((job) => ({
        job,
        part: read,
        guest: String(job.guest ?? job.id.split('-')[0] ?? ''),
        source: node.name,
        target: job.target === undefined ? undefined : byName.get(job.target),
        subject: { kind: 'job' as const, id: job.id },
      })),
  )
}

/** Whether a replication job is only waiting for an offline target, which is reported as a separate problem. */
export const waitsForOfflineTarget = ({ target }: NodeReplicationJob) =>
  target !== undefined && target.state === 'offline'
