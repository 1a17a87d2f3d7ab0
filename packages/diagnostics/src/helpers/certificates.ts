import type { SteadyNode } from '@steward/contracts'
import type { Subject } from '../engine/define-rule.ts'
import type { ByKey, Certificate, RuleInput, Read } from '../engine/rule-input.ts'
import { nodeSubject, readOnline } from './nodes.ts'

/** Lists the certificates of the nodes. The cluster's CA is the same file on every node, so it is listed once. */
export function certificatesOf(
  part: ByKey<readonly Certificate[]>,
  nodes: RuleInput['nodes'],
): { node: SteadyNode; part: Read<readonly Certificate[]>; certificate: Certificate; subject: Subject }[] {
  const all = readOnline(part, nodes).flatMap(({ node, part: read }) =>
    read.value.map((certificate) => ({
      node,
      part: read,
      certificate,
      subject:
        certificate.filename === authority
          ? ({ kind: 'cluster', id: authority } satisfies Subject)
          : nodeSubject(node.name, certificate.filename),
    })),
  )
  const first = all.findIndex((item) => item.certificate.filename === authority)
  return all.filter((item, index) => item.certificate.filename !== authority || index === first)
}
const authority = 'pve-root-ca.pem'
