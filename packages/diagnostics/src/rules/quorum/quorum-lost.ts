import { repairQuorum } from '@steward/causes/repairs'
import type { QuorumVote } from '@steward/contracts'
import { armedNodes, resetWithinSec } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type PveHaRow } from '../../engine/rule-input.ts'
import { nodeSubject, runningGuestNames } from '../../helpers/nodes.ts'

/**
 * Detects lost quorum from the views of all nodes and the HA manager. `/cluster/status` alone can be wrong either way
 * (docs/dev/pve-behaviour.md §6.4).
 */
export const quorumLost = defineRule({
  id: 'quorum-lost',
  area: 'quorum',
  severity: 'critical',
  reveals: 'guest-names',
  traits: { urgency: 1, repeats: 'quorum', isInCorosyncLog: true },
  causedBy: ['corosync', 'network', 'firewall'],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['quorum'],
  wants: ['ha', 'guests'],
  atOnce: true,
  impact: 'outage',
  fix: 'restore-quorum',
  repairs: [repairQuorum],
  alsoRepairedBy: ['node-wake', 'cluster-wake', 'cluster-expected', 'corosync-edit', 'corosync-repair', 'node-remove'],
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#_quorum',
  check: ({ quorum, ha, guests }, { passed }) => {
    const { state, present, needed, expected, votes, views, unheard } = quorum.value
    if (state !== 'lost') return []
    const reset = isMissingInput(ha) ? [] : aboutToReset(ha.value, votes, passed)
    return [
      {
        subject: { kind: 'cluster', id: 'quorum' },
        // The missing nodes may have quorum, which would be a split.
        unsure: views.some(({ notAsked }) => notAsked === 'not-yet'),
        params: {
          present: present ?? '?',
          needed: needed ?? '?',
          expected: expected ?? '?',
          ...(present === null && { context: 'uncounted' }),
          ...(unheard.length > 1 && {
            context: 'apart',
            nodes: unheard
              .map(({ node }) => node)
              .toSorted()
              .join(', '),
          }),
          ...(reset.length > 0 && { context: 'ha', nodes: reset.join(', '), names: runningGuestNames(reset, guests) }),
        },
        evidence: [
          evidenceFrom(quorum, 'votes present', present),
          evidenceFrom(quorum, 'votes needed', needed),
          ...views
            .filter((view) => view.quorate !== null)
            .map((view) =>
              evidenceFrom(
                { call: `GET /cluster/ha/status/current (${view.node})`, readAt: view.readAt ?? quorum.readAt },
                `quorate as ${view.node} sees it`,
                view.quorate,
              ),
            ),
        ],
        // Seen from the isolated side, each absent node would otherwise look like a separate problem.
        explains: votes.filter((vote) => vote.present === false).map((vote) => nodeSubject(vote.node)),
      },
    ]
  },
})

/**
 * Nodes whose watchdog is armed: those with HA resources, and those whose agent is still active after its
 * last resource has left (docs/dev/pve-behaviour.md §14.3). The last status of a missing node's HA agent shows when quorum
 * was lost.
 */
function aboutToReset(
  rows: readonly PveHaRow[],
  votes: readonly QuorumVote[],
  passed: (since: number, seconds: number) => boolean,
): string[] {
  const isPresent = (name: string | undefined) => votes.some(({ node, present }) => node === name && present)
  const lostAt = Math.max(
    0,
    ...rows.flatMap((row) => (row.type === 'lrm' && !isPresent(row.node) ? (row.timestamp ?? []) : [])),
  )
  return passed(lostAt, resetWithinSec) ? [] : armedNodes(rows).filter(isPresent)
}
