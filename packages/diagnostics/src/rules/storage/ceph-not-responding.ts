import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** PVE keeps calling Ceph's storages available while its monitors have no majority. */
export const cephNotResponding = defineRule({
  id: 'ceph-not-responding',
  area: 'storage',
  severity: 'critical',
  impact: 'outage',
  causedBy: ['network', 'firewall'],
  effects: { blocks: ['stops-node'], scope: 'cluster' },
  needs: ['ceph', 'quorum'],
  // An election among the monitors takes some seconds, and a loaded node misses PVE's time limit too.
  confirmSec: 30,
  secondReading: true,
  fix: 'start-ceph-monitors',
  repairs: { manual: 'Ceph is managed in PVE' },
  learnMore: 'https://docs.ceph.com/en/latest/rados/troubleshooting/troubleshooting-mon/',
  check: ({ ceph, quorum }) =>
    // Without quorum, the missing nodes are the problem.
    ceph.value && 'error' in ceph.value && quorum.value.state !== 'lost'
      ? [
          {
            subject: { kind: 'cluster', id: 'ceph' },
            params: { error: ceph.value.error },
            evidence: [evidenceFrom(ceph, 'error', ceph.value.error)],
            includes: ['ceph-unhealthy:cluster/ceph'],
          },
        ]
      : [],
})
