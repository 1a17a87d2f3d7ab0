import type { NewestBackups } from '../engine/rule-input.ts'

/** Whether an entry is a guest's newest good backup, rather than a count of backups that it cannot rely on. */
export const isGoodBackupEntry = ({ former, missingKey }: NewestBackups[number]): boolean => !former && !missingKey
