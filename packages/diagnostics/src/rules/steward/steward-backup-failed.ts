import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * Reports that the last backup of Steward's own data failed. Steward keeps the earlier backups, and retries every hour.
 */
export const stewardBackupFailed = defineRule({
  id: 'steward-backup-failed',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['ownData'],
  atOnce: true,
  onlyInTests: 'a simulated world has no backups of Steward',
  fix: 'fix-steward-backup',
  repairs: [page('open-settings', '/settings/backup')],
  check: ({ ownData }) => {
    const { backupFailure } = ownData.value
    if (backupFailure === null) return []
    return [
      {
        subject: { kind: 'steward', id: 'data/backup' },
        params: { answer: backupFailure },
        evidence: [evidenceFrom(ownData, 'error', backupFailure)],
      },
    ]
  },
})
