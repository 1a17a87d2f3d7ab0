import { form, repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

export const twoNodesWithoutQdevice = defineRule({
  id: 'two-nodes-without-qdevice',
  area: 'quorum',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['corosync'],
  effects: { warns: ['stops-node', 'risks-vote'], scope: 'cluster' },
  needs: ['quorum'],
  // The QDevice is read less often than the nodes.
  confirmSec: 300,
  fix: 'add-qdevice',
  repairs: [form('add-qdevice', 'qdevice-setup'), repairQuorum],
  alsoRepairedBy: ['qdevice-remove', 'cluster-join'],
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#_corosync_external_vote_support',
  check: ({ quorum }) => {
    const { state, votes, qdevice, needed } = quorum.value
    if (state === 'single-node' || votes.length !== 2 || qdevice !== null) return []
    return [
      {
        subject: { kind: 'cluster', id: 'qdevice' },
        params: { first: votes[0]?.node ?? '', second: votes[1]?.node ?? '' },
        evidence: [evidenceFrom(quorum, 'nodes', votes.length), evidenceFrom(quorum, 'votes needed', needed)],
      },
    ]
  },
})
