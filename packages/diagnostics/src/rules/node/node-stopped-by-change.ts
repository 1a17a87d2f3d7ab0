import { openChange, plan, repairNode } from '@steward/causes/repairs'
import { expectedAbsenceSec, nodeVerdict } from '@steward/verdicts'
import { defineRule, type RuleMatch } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'

/** A node that begins to stop this soon after a run's call does so because of it. */
const obeysWithinSec = 60

const wake = plan('wake-node', 'node-wake', ({ node, values }) => (values['context'] === 'by' ? { node } : null))

/**
 * Reports a node that is being shut down in order, through Steward or otherwise. Its services stop one after another,
 * and each would otherwise look like a separate failure. This problem is shown, but never sent.
 */
export const nodeStoppedByChange = defineRule({
  id: 'node-stopped-by-change',
  area: 'node',
  severity: 'warning',
  intended: 'shutdown',
  causedBy: [],
  needs: ['stoppingNodes', 'nodes', 'guests', 'storages'],
  atOnce: true,
  onlyInTests: 'it is about a shutdown that is under way',
  fix: 'wait-for-node',
  repairs: [wake, openChange, repairNode],
  alsoRepairedBy: ['node-wake', 'cluster-wake', 'node-remove'],
  check: ({ stoppingNodes, nodes, guests, storages }, { passed }) =>
    nodes.value.flatMap((row): RuleMatch[] => {
      const node = row.name
      const change = stoppingNodes.value.find(
        (entry) => entry.node === node && !passed(entry.since, expectedAbsenceSec),
      )
      const { state, reason, since } = nodeVerdict(row)
      if (!change && (state !== 'changing' || since === null || passed(since, expectedAbsenceSec))) return []
      // Quorum is lost on purpose only if no other node is missing.
      const isTold = (name: string) => stoppingNodes.value.some((entry) => entry.node === name)
      const sent =
        reason === 'shut-down' &&
        stoppingNodes.shutdowns?.find(
          (entry) => entry.node === node && Math.abs((row.shutdownAt ?? 0) - entry.since) <= obeysWithinSec,
        )
      const cause = change
        ? {
            params: { node, run: change.run, ...(!change.reboots && { context: 'off' }) },
            evidence: [evidenceFrom(stoppingNodes, 'change', `R-${change.run}`)],
          }
        : {
            // Until the node leaves, it may be only a bulk action on its guests.
            severity: reason === 'shut-down' ? ('warning' as const) : ('notice' as const),
            params: sent
              ? { node, run: sent.run, user: sent.user.replace(/@[^@!]*$/, ''), context: 'by' }
              : { node, context: reason === 'stopping' ? 'guests' : 'pve' },
            evidence: [evidenceFrom(nodes, 'stopall since', row.shutdownAt)],
          }
      return [
        {
          ...cause,
          subject: nodeSubject(node, 'change'),
          explains: [
            nodeSubject(node),
            { kind: 'cluster', id: 'votes' },
            ...(nodes.value.every((other) => nodeVerdict(other).state !== 'down' || other.ghost || isTold(other.name))
              ? [{ kind: 'cluster', id: 'quorum' } as const]
              : []),
            ...guestSubjectsOnNode(node, guests),
            ...storageSubjectsOnNode(node, storages),
          ],
        },
      ]
    }),
})
