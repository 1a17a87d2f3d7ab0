import type { SteadyNode } from '@steward/contracts'
import type { Subject } from '../engine/define-rule.ts'
import type { ByKey, RuleInput, Read, ReplicationJob } from '../engine/rule-input.ts'
import { readOnline } from './nodes.ts'

export type ListedJob = {
  job: ReplicationJob
  part: Read<readonly ReplicationJob[]>
  guest: string
  source: string
  target: SteadyNode | undefined
  subject: Subject
}

/** The replication jobs of online nodes. Each node lists the jobs for which it is the source. */
export function jobsOf(part: ByKey<readonly ReplicationJob[]>, nodes: RuleInput['nodes']): ListedJob[] {
  const byName = new Map(nodes.value.map((node) => [node.name, node]))
  return readOnline(part, nodes).flatMap(({ node, part: read }) =>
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
export const waitsForTarget = ({ target }: ListedJob) => target !== undefined && target.state === 'offline'
