import { page, withValues } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf, isHaManagerDead } from '../../helpers/ha.ts'

/** Reports HA without a master. Without quorum there is never a master, and another rule reports that. */
export const haMasterMissing = defineRule({
  id: 'ha-master-missing',
  area: 'ha',
  severity: 'critical',
  causedBy: [],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['ha'],
  confirmSec: 180,
  fix: 'restart-lrm',
  repairs: [
    withValues(
      ({ values }) => ({ node: values['master'] }),
      page(['Show services', '查看服务'], 'nodes/{{node}}/system'),
    ),
  ],
  alsoRepairedBy: ['node-start-service'],
  check: ({ ha }) => {
    const quorate = ha.value.find((row) => row.type === 'quorum')?.quorate
    const master = ha.value.find((row) => row.type === 'master')
    const guests = activeHaServicesOf(ha.value).length
    if (guests === 0 || quorate === undefined || !quorate || (master && !isHaManagerDead(master))) return []
    return [
      {
        subject: { kind: 'cluster', id: 'ha-master' },
        params: { guests, master: master?.node ?? '–' },
        evidence: [evidenceFrom(ha, 'master', master?.status), evidenceFrom(ha, 'guests under HA', guests)],
      },
    ]
  },
})
