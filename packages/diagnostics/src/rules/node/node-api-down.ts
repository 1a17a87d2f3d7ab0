import type { QuorumView } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/** The dead service, derived from the answer of the node's API. */
const services: Partial<Record<NonNullable<QuorumView['notAsked']>, string>> = {
  'no-file-system': 'pve-cluster',
  'no-daemon': 'pvedaemon',
}

/**
 * The node is on and its guests are running, but without this service nothing on it can be changed. The answer itself
 * shows the problem, because the list of services comes from the daemon that may be dead.
 */
export const nodeApiDown = defineRule({
  id: 'node-api-down',
  area: 'node',
  severity: 'critical',
  effects: 'none',
  needs: ['quorum'],
  atOnce: true,
  fix: 'repair-service',
  check: ({ quorum }) =>
    quorum.value.views.flatMap(({ node, notAsked }) => {
      const service = notAsked === null ? undefined : services[notAsked]
      if (service === undefined) return []
      return [
        {
          subject: nodeSubject(node, 'api'),
          params: { node, service },
          evidence: [seen({ ...quorum, call: `GET /cluster/status (${node})` }, `answer of ${node}`, notAsked)],
          explains: [nodeSubject(node), nodeSubject(node, service), nodeSubject(node, 'statistics')],
        },
      ]
    }),
})
