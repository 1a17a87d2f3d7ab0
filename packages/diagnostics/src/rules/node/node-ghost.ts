import { repairNode } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestSubjectsOnNode, nodeSubject } from '../../helpers/nodes.ts'

export const nodeGhost = defineRule({
  id: 'node-ghost',
  area: 'node',
  severity: 'warning',
  causedBy: [],
  needs: ['nodes', 'guests'],
  confirmSec: 5,
  fix: 'clean-ghost-node',
  repairs: [repairNode],
  check: ({ nodes, guests }) =>
    nodes.value
      .filter((node) => node.ghost)
      .map(({ name }) => {
        const here = guestSubjectsOnNode(name, guests)
        return {
          subject: nodeSubject(name),
          params: { node: name, guests: here.length },
          evidence: [
            evidenceFrom(nodes, 'in the member list', false),
            evidenceFrom(guests, 'guests that name it', here.length),
          ],
          explains: here,
        }
      }),
})
