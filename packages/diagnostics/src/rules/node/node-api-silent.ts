import { startNamedService } from '@steward/causes/repairs'
import { reachOf } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { hasJustBooted, nodeSubject } from '../../helpers/nodes.ts'

/** Stalled usage metrics are noticed after 30 s, and may be ten seconds old when they arrive. */
const figuresTellSec = 45
/**
 * By this time the cluster has noticed that a node is off. Before that it still sees the node, and a refused connection
 * may come from a router.
 */
const clusterTellsSec = 20

/**
 * The cluster sees the node, but its API does not respond. If its usage data does not change either, the cause is
 * pmxcfs, which both depend on. If the data keeps changing for long enough, pveproxy hangs or has stopped.
 */
export const nodeApiSilent = defineRule({
  id: 'node-api-silent',
  area: 'node',
  severity: 'warning',
  traits: { logUnit: 'pveproxy', node: 'unreachable' },
  causedBy: ['network', 'firewall', 'packages'],
  needs: ['quorum', 'nodes', 'observed'],
  atOnce: true,
  // An update restarts pveproxy, which takes a few seconds.
  confirmSec: 4,
  incident: 'begins',
  fix: 'repair-service',
  repairs: [startNamedService],
  check: ({ quorum, nodes, observed }, { now, passed }) =>
    quorum.value.views.flatMap(({ node, notAsked, refused, unreachable }) => {
      const row = nodes.value.find(({ name }) => name === node)
      if (notAsked !== 'silent' || !row || row.state === 'offline' || hasJustBooted(row, passed)) return []
      const standing = reachOf(row).isMember ? row.stalledSince : null
      // A node that waits for pmxcfs still accepts connections.
      const silentSince = observed.value.silentSince?.get(node) ?? now
      const isOn = passed(silentSince, clusterTellsSec)
      const isSure = isOn && (refused || passed(silentSince, figuresTellSec))
      const cause =
        standing === null
          ? {
              params: {
                node,
                service: 'pveproxy',
                ...(unreachable && isOn ? { context: 'apart' } : !isSure && { context: 'unclear' }),
              },
              evidence: [],
              explains: [],
            }
          : {
              // Every change on the node depends on pmxcfs, and HA resets a node that stops reporting through it.
              severity: 'critical' as const,
              params: { node, service: 'pve-cluster', context: 'pmxcfs' },
              evidence: [evidenceFrom(nodes, 'figures stand still since', standing)],
              explains: [nodeSubject(node, 'statistics')],
            }
      const silence = evidenceFrom({ ...quorum, call: `GET /cluster/status (${node})` }, `answer of ${node}`, 'none')
      return [
        {
          ...cause,
          subject: nodeSubject(node, 'api'),
          mayPass: !(refused && isOn),
          evidence: [silence, ...cause.evidence],
        },
      ]
    }),
})
