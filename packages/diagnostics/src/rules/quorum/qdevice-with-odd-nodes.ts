import { plan, repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * With an odd number of nodes, the QDevice gets one vote fewer than there are nodes (pve-cluster:
 * src/PVE/CLI/pvecm.pm).
 */
export const qdeviceWithOddNodes = defineRule({
  id: 'qdevice-with-odd-nodes',
  area: 'quorum',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['corosync'],
  needs: ['quorum'],
  fix: 'remove-qdevice',
  repairs: [plan('remove-qdevice', 'qdevice-remove', () => ({})), repairQuorum],
  alsoRepairedBy: ['qdevice-setup', 'cluster-join'],
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#_corosync_external_vote_support',
  check: ({ quorum }) => {
    const { qdevice, votes } = quorum.value
    if (qdevice === null || votes.length < 3 || votes.length % 2 === 0) return []
    return [
      {
        subject: { kind: 'cluster', id: 'qdevice-votes' },
        params: { nodes: votes.length, votes: qdevice.votes },
        evidence: [
          evidenceFrom(quorum, 'nodes', votes.length),
          evidenceFrom(quorum, 'votes of the QDevice', qdevice.votes),
        ],
      },
    ]
  },
})
