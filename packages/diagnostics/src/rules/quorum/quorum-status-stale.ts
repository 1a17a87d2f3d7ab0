import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** `/cluster/status` is a cache that is only updated when the membership changes (docs/dev/pve-behaviour.md §6.4). */
export const quorumStatusStale = defineRule({
  id: 'quorum-status-stale',
  area: 'quorum',
  severity: 'notice',
  causedBy: [],
  needs: ['quorum'],
  confirmSec: 60,
  fix: 'refresh-status',
  repairs: [repairQuorum],
  check: ({ quorum }) => {
    const { statusIsStale, state } = quorum.value
    if (!statusIsStale) return []
    return [
      {
        subject: { kind: 'cluster', id: 'status' },
        params: state === 'quorate' ? {} : { context: state },
        evidence: [
          evidenceFrom(quorum, 'cluster status and HA manager agree', false),
          evidenceFrom(quorum, 'believed', `HA manager: ${state}`),
        ],
      },
    ]
  },
})
