import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import {
  backupExistsChecks,
  backupPermissions,
  BackupPlace,
  backupSubject,
  backupTitleParams,
  deleteBackupStep,
  locate,
  pruningRefusedCheck,
  readBackup,
  type BackupReadings,
} from './backup-file.ts'

type Readings = BackupReadings & { isPruningRefused?: true }

/** Deletes one backup, also of a guest that no longer exists. */
export const backupDelete = defineRunbook<BackupPlace, Readings>({
  id: 'backup-delete',
  changes: ['backups'],
  input: BackupPlace,
  subject: backupSubject,
  async read(input, pve) {
    const readings = await readBackup(input, pve)
    const isRefused = readings.file !== null && (await pve.backup.refusesPruning(locate(input)))
    return { ...readings, ...(isRefused && { isPruningRefused: true }) }
  },
  title: (input, readings) => say('backup-file.delete-title', backupTitleParams(input, readings)),
  checks(input, readings) {
    const { file, others: count } = readings
    const { storage } = locate(input)
    if (!file) return backupExistsChecks(input, readings)
    if (readings.isPruningRefused) return [pruningRefusedCheck(storage)]
    return listChecks(
      file.protected && block('protected', say('backup-file.protected')),
      count === 0
        ? warn('others', say('backup-file.last', { storage }))
        : ok('others', say('backup-file.others', { storage, count })),
    )
  },
  confirm: (input, readings) => backupTitleParams(input, readings).name,
  steps: (input, readings) => [{ id: 'delete', ...deleteBackupStep(input, backupTitleParams(input, readings)) }],
  impact: () => ({ downtime: 'none', data: 'lost', says: say('backup-file.gone') }),
  permissions: [{ privilege: 'VM.Backup' }, (input) => backupPermissions(locate(input))],
})
