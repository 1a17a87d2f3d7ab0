import { keptNotes, type GuestBackup, type RunRequest } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { startOrConfirm, useOfferedRunbooks } from '../../runs/index.ts'
import { Button } from '../../ui/index.ts'

/** Retention prunes unprotected backups. The one from before an update is protected, and expires by its notes. */
function keepRequestOf({ node, volid, isProtected, notes: current }: GuestBackup): RunRequest | null {
  const notes = keptNotes(current)
  if (!isProtected) return { runbook: 'backup-protect', input: { node, volid, protected: true } }
  return notes === null ? null : { runbook: 'backup-note', input: { node, volid, notes } }
}

/** Keeps a backup that would expire. */
export function KeepButton({ backup, variant }: { backup: GuestBackup; variant: 'small' | 'link' }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const request = keepRequestOf(backup)
  if (!request || !offered.has(request.runbook)) return null
  const label = t('actions:keep')
  const props = {
    'aria-label': `${label}: ${formatDateTime(backup.takenAt, locale)}`,
    onClick: () => void startOrConfirm(cluster, request, label),
  }
  return variant === 'small' ? (
    <Button size="small" {...props}>
      {label}
    </Button>
  ) : (
    <button type="button" className="link-action tap cursor-pointer" {...props}>
      {label}
    </button>
  )
}
