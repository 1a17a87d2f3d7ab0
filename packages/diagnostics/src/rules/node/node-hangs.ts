import { repairNode, startNamedService } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { nodeMetricSubjects, guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'

/**
 * Reports a node that accepts connections but never responds, and that the cluster has lost. Either the whole node
 * hangs, or only its cluster file system while its guests keep running; the two cannot be told apart from outside.
 */
export const nodeHangs = defineRule({
  id: 'node-hangs',
  area: 'node',
  severity: 'critical',
  traits: { urgency: 4, logUnit: null, node: 'unreachable' },
  causedBy: ['network', 'firewall', 'packages'],
  needs: ['quorum', 'nodes', 'guests', 'storages'],
  wants: ['installations'],
  atOnce: true,
  // A node that is off looks the same until a connection attempt has failed.
  confirmSec: 2,
  impact: 'outage',
  fix: 'bring-node-back',
  repairs: [repairNode, startNamedService],
  onlyInTests: 'reading once beside a node that hangs waits for minutes',
  check: ({ quorum, nodes, guests, storages, installations }) =>
    quorum.value.views.flatMap(({ node, notAsked }) => {
      const row = nodes.value.find(({ name }) => name === node)
      if (notAsked !== 'silent' || row?.state !== 'offline') return []
      // A new installation answers, but with a certificate that Steward does not trust.
      if (
        !isMissingInput(installations) &&
        installations.value.some((known) => known.node === node && !known.isReadable)
      )
        return []
      return [
        {
          subject: nodeSubject(node),
          params: { node, service: 'pve-cluster' },
          evidence: [
            evidenceFrom({ ...quorum, call: `GET /cluster/status (${node})` }, `answer of ${node}`, 'none'),
            evidenceFrom(nodes, 'state', row.state),
          ],
          explains: [
            nodeSubject(node, 'api'),
            nodeSubject(node, 'statistics'),
            ...nodeMetricSubjects(node),
            nodeSubject(node, 'lrm'),
            { kind: 'cluster', id: 'votes' } as const,
            ...guestSubjectsOnNode(node, guests),
            ...storageSubjectsOnNode(node, storages),
          ],
        },
      ]
    }),
})
