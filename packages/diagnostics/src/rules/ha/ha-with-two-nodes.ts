import { form, repairQuorum } from '@steward/causes/repairs'
import { isHaDisarmed } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf } from '../../helpers/ha.ts'

/** If one of two nodes fails, the remaining one has no quorum, so its HA watchdog resets it repeatedly. */
export const haWithTwoNodes = defineRule({
  id: 'ha-with-two-nodes',
  area: 'ha',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['ha'],
  effects: { warns: ['stops-node', 'risks-vote'], scope: 'cluster' },
  needs: ['ha', 'quorum'],
  confirmSec: 300,
  fix: 'add-qdevice',
  repairs: [form('add-qdevice', 'qdevice-setup'), repairQuorum],
  alsoRepairedBy: ['qdevice-remove', 'cluster-join'],
  learnMore: 'https://pve.proxmox.com/wiki/High_Availability#_requirements',
  check: ({ ha, quorum }) => {
    const { votes, qdevice } = quorum.value
    const guests = activeHaServicesOf(ha.value).length
    if (votes.length !== 2 || qdevice !== null || guests === 0 || isHaDisarmed(ha.value)) return []
    return [
      {
        subject: { kind: 'cluster', id: 'ha' },
        params: { first: votes[0]?.node ?? '', second: votes[1]?.node ?? '', guests },
        evidence: [evidenceFrom(quorum, 'nodes', votes.length), evidenceFrom(ha, 'guests under HA', guests)],
        explains: [{ kind: 'cluster', id: 'qdevice' }],
      },
    ]
  },
})
