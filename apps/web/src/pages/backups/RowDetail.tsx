import { useT } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import type { BackupRow } from './backup-rows.ts'
import { rowFailureText, guestNameOf } from './headline.ts'
import { eventsIn, type Night } from './nights.ts'
import { OpenBackups } from './OpenBackups.tsx'

export const hasDetail = ({ failure, notInBackup }: BackupRow): boolean => failure !== null || !!notInBackup?.length

/** Below a guest's row: why its last backup failed, what its backups lack, and the night that is open. */
export function RowDetail({ row, night }: { row: BackupRow; night: Night | null }) {
  const t = useT()
  const { failure, notInBackup, guest } = row
  const missing = (notInBackup ?? []).map(({ key, source, reason }) =>
    t(`backups:missing-${reason}`, { key, source: sanitizeInlineName(source, 120) }),
  )
  return (
    <div className="grid grid-cols-1 gap-1 text-xs wrap-anywhere">
      {failure && <p className="font-mono text-warn">{rowFailureText(t, row)}</p>}
      {missing.length > 0 && <p className="text-ink-2">{t('backups:missing', { list: missing.join(t('comma')) })}</p>}
      {night && <OpenBackups name={guestNameOf(row)} guest={guest} events={eventsIn(row, night)} />}
    </div>
  )
}
