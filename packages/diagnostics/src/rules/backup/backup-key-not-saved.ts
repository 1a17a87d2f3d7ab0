import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * PVE keeps a Backup Server storage's encryption key in `/etc/pve`, so it is lost together with the guests. Only a user
 * can know of a copy, and says so by ignoring the problem. The subject includes the key's fingerprint, so that this does
 * not carry over to a new key.
 */
export const backupKeyNotSaved = defineRule({
  id: 'backup-key-not-saved',
  area: 'backup',
  severity: 'warning',
  impact: 'advice',
  causedBy: [],
  needs: ['storageConfig'],
  lasting: true,
  fix: 'save-backup-key',
  repairs: { manual: 'only the user can put the key in a safe place' },
  check: ({ storageConfig }) =>
    storageConfig.value.flatMap(({ storage, type, 'encryption-key': key }) => {
      if (type !== 'pbs' || key === undefined) return []
      const fingerprint = key.slice(0, 23)
      return [
        {
          subject: { kind: 'storage' as const, id: `${storage}/${fingerprint}` },
          params: { storage, fingerprint },
          evidence: [evidenceFrom(storageConfig, `encryption-key of ${storage}`, fingerprint)],
        },
      ]
    }),
})
