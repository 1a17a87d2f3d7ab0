import { startNamedService } from '@steward/causes/repairs'
import type { QuorumView } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/** Maps the way a node's API fails to the service that must be dead. */
const services: Partial<Record<NonNullable<QuorumView['notAsked']>, string>> = {
  'no-file-system': 'pve-cluster',
  'no-daemon': 'pvedaemon',
}

/**
 * Reports a node that is on and runs its guests, but cannot be managed because an API service is dead. The problem is
 * detected from the error response, because the list of services comes from the daemon that may be dead.
 */
export const nodeApiDown = defineRule({
  id: 'node-api-down',
  area: 'node',
  severity: 'critical',
  traits: { logUnit: 'pveproxy', node: 'unreachable' },
  causedBy: ['network', 'firewall', 'packages'],
  needs: ['quorum'],
  atOnce: true,
  impact: 'outage',
  fix: 'repair-service',
  repairs: [startNamedService],
  check: ({ quorum }) =>
    quorum.value.views.flatMap(({ node, notAsked }) => {
      const service = notAsked === null ? undefined : services[notAsked]
      if (service === undefined) return []
      return [
        {
          subject: nodeSubject(node, 'api'),
          params: { node, service },
          evidence: [evidenceFrom({ ...quorum, call: `GET /cluster/status (${node})` }, `answer of ${node}`, notAsked)],
          explains: [nodeSubject(node), nodeSubject(node, service), nodeSubject(node, 'statistics')],
        },
      ]
    }),
})
