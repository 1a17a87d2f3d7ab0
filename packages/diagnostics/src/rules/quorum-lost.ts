import { defineRule } from '../define-rule.ts'
import { seen } from '../evidence.ts'
import { nodeSubject } from '../node-facts.ts'

/**
 * Uses the views of all nodes and the HA manager: `/cluster/status` alone is unreliable in both directions
 * (docs/pve-behaviour.md §6.4).
 */
export const quorumLost = defineRule({
  id: 'quorum-lost',
  area: 'quorum',
  severity: 'critical',
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['quorum'],
  atOnce: true,
  fix: 'restore-quorum',
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#_quorum',
  check: ({ quorum }) => {
    const { state, present, needed, expected, votes, views } = quorum.value
    if (state !== 'lost') return []
    return [
      {
        subject: { kind: 'cluster', id: 'quorum' },
        // The missing nodes may have quorum, which would be a split.
        unsure: views.some(({ notAsked }) => notAsked === 'not-yet'),
        params: { present: present ?? '?', needed: needed ?? '?', expected: expected ?? '?' },
        evidence: [
          seen(quorum, 'votes present', present),
          seen(quorum, 'votes needed', needed),
          ...views
            .filter((view) => view.quorate !== null)
            .map((view) =>
              seen(
                { call: `GET /cluster/ha/status/current (${view.node})`, readAt: view.readAt ?? quorum.readAt },
                `quorate as ${view.node} sees it`,
                view.quorate,
              ),
            ),
        ],
        // From the side that is cut off, each absent node would look like a problem of its own.
        explains: votes.filter((vote) => vote.present === false).map((vote) => nodeSubject(vote.node)),
      },
    ]
  },
})
