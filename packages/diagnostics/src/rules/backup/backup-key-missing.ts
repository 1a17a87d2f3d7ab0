import { replaceBackupKey } from '@steward/causes/repairs'
import { unknownFingerprint } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { storageId, uniqueStorages } from '../../helpers/storages.ts'

/**
 * A storage that was added again with a new key, or none, still lists its backups as verified. Each missing key is a
 * problem of its own, so that one that was replaced on purpose can be ignored.
 */
export const backupKeyMissing = defineRule({
  id: 'backup-key-missing',
  area: 'backup',
  severity: 'warning',
  causedBy: ['storage-access'],
  needs: ['storages', 'newestBackups'],
  lasting: true,
  onlyInTests: 'backups are hidden from the token that reads the simulated worlds',
  fix: 'find-backup-key',
  repairs: [replaceBackupKey],
  check: ({ storages, newestBackups }) =>
    uniqueStorages(storages.value).flatMap((row) => {
      const { node, storage } = row
      const reading = newestBackups.read.get(storageId(row))
      if (!reading) return []
      const missing = reading.value.flatMap(({ missingKey }) => missingKey ?? [])
      return [...Map.groupBy(missing, ({ fingerprint }) => fingerprint)].map(([key, entries]) => ({
        subject: { kind: 'storage' as const, id: `${storage}/${key}` },
        params: {
          node,
          storage,
          fingerprint: key === unknownFingerprint ? '?' : key,
          count: entries.reduce((sum, { count }) => sum + count, 0),
        },
        evidence: [evidenceFrom(reading, 'encrypted', key)],
      }))
    }),
})
