import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** The saved settings of a node would be lost with it, because Steward and its backups are on that node too. */
export const stewardBackupOnNode = defineRule({
  id: 'steward-backup-on-node',
  area: 'steward',
  severity: 'warning',
  impact: 'advice',
  causedBy: [],
  needs: ['settingsCopy'],
  atOnce: true,
  onlyInTests: 'Steward does not run on a simulated node',
  fix: 'copy-steward-backup',
  repairs: [page('download-backup', 'nodes/{{node}}/recovery')],
  check: ({ settingsCopy }) => {
    if (settingsCopy.value === null) return []
    const { node, state } = settingsCopy.value
    if (state !== 'none' && state !== 'outdated' && state !== 'unknown') return []
    return [
      {
        subject: { kind: 'steward', id: 'data/copy' },
        ...(state === 'unknown' && { severity: 'notice' }),
        params: { node, ...(state !== 'none' && { context: state }) },
        evidence: [evidenceFrom(settingsCopy, 'state', state)],
      },
    ]
  },
})
