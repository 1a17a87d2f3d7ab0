import { page, withValues } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf, isHaManagerDead } from '../../helpers/ha.ts'

/** Another node takes over once the master's lock has expired, which has taken three and a half minutes. */
const takeoverSec = 300

/** Reports HA without a master. Without quorum there is never a master, and another rule reports that. */
export const haMasterMissing = defineRule({
  id: 'ha-master-missing',
  area: 'ha',
  severity: 'critical',
  traits: { stopsHa: true },
  causedBy: [],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['ha', 'nodes'],
  confirmSec: 180,
  fix: 'restart-lrm',
  repairs: [withValues(({ values }) => ({ node: values['master'] }), page('show-services', 'nodes/{{node}}/system'))],
  alsoRepairedBy: ['node-start-service'],
  check: ({ ha, nodes }, { passed }) => {
    const quorate = ha.value.find((row) => row.type === 'quorum')?.quorate
    const master = ha.value.find((row) => row.type === 'master')
    const guests = activeHaServicesOf(ha.value).length
    if (guests === 0 || quorate === undefined || !quorate || (master && !isHaManagerDead(master))) return []
    const node = nodes.value.find(({ name }) => name === master?.node)
    const lostAt = node?.downSince ?? node?.startedAt ?? null
    return [
      {
        subject: { kind: 'cluster', id: 'ha-master' },
        unsure: lostAt !== null && !passed(lostAt, takeoverSec),
        params: { guests, master: master?.node ?? '–' },
        evidence: [evidenceFrom(ha, 'master', master?.status), evidenceFrom(ha, 'guests under HA', guests)],
      },
    ]
  },
})
