import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * A disconnected QDevice goes unnoticed: with all nodes online the cluster keeps quorum, but the next failure blocks
 * all changes.
 */
export const qdeviceDisconnected = defineRule({
  id: 'qdevice-disconnected',
  area: 'quorum',
  severity: 'warning',
  traits: { isInCorosyncLog: true },
  causedBy: ['corosync', 'network', 'firewall'],
  effects: { warns: ['stops-node', 'risks-vote'], scope: 'cluster' },
  needs: ['quorum'],
  confirmSec: 60,
  fix: 'repair-qdevice',
  repairs: [repairQuorum],
  alsoRepairedBy: ['qdevice-setup', 'qdevice-remove', 'cluster-join'],
  check: ({ quorum }) => {
    const { qdevice } = quorum.value
    if (qdevice === null || qdevice.state === 'Connected') return []
    return [
      {
        subject: { kind: 'cluster', id: 'qdevice' },
        params: { state: qdevice.state, host: qdevice.host ?? '–' },
        evidence: [
          evidenceFrom({ call: 'GET /cluster/config/qdevice', readAt: quorum.readAt }, 'State', qdevice.state),
          evidenceFrom({ call: 'GET /cluster/config/qdevice', readAt: quorum.readAt }, 'QNetd host', qdevice.host),
        ],
        explains: [{ kind: 'cluster', id: 'votes' }],
      },
    ]
  },
})
