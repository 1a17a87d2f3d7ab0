import type { NodeWithoutMetrics } from '@steward/contracts'
import type { ProblemSubject } from '../engine/define-rule.ts'
import type { KeyedReadings, Certificate, RuleInput, InputReading } from '../engine/rule-input.ts'
import { nodeSubject, readingsOfOnlineNodes } from './nodes.ts'

/** Lists the certificates of the nodes. The cluster's CA is the same file on every node, so it is listed once. */
export function certificatesOf(
  part: KeyedReadings<readonly Certificate[]>,
  nodes: RuleInput['nodes'],
): {
  node: NodeWithoutMetrics
  part: InputReading<readonly Certificate[]>
  certificate: Certificate
  subject: ProblemSubject
}[] {
  const all = readingsOfOnlineNodes(part, nodes).flatMap(({ node, part: read }) =>
    read.value.map((certificate) => ({
      node,
      part: read,
      certificate,
      subject:
        certificate.filename === authority
          ? ({ kind: 'cluster', id: authority } satisfies ProblemSubject)
          : nodeSubject(node.name, certificate.filename),
    })),
  )
  const first = all.findIndex((item) => item.certificate.filename === authority)
  return all.filter((item, index) => item.certificate.filename !== authority || index === first)
}
const authority = 'pve-root-ca.pem'
