import type { GuestBackup } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { startOrConfirm, toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { Menu, type MenuItem } from '../../ui/index.ts'

const NotesDialog = lazy(async () => ({ default: (await import('./NotesDialog.tsx')).NotesDialog }))

/** Protects, annotates or deletes a backup. */
export function BackupMenu({ backup }: { backup: GuestBackup }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const offered = useOfferedRunbooks()
  const [isNoting, setNoting] = useState(false)
  const { node, volid, isProtected, takenAt } = backup
  if (!offered.has('backup-protect')) return null
  const protect = t(isProtected ? 'backups:unprotect' : 'backups:protect')
  const change: MenuItem[] = [
    {
      icon: 'lock',
      label: protect,
      onChoose: () =>
        void startOrConfirm(
          cluster,
          { runbook: 'backup-protect', input: { node, volid, protected: !isProtected } },
          protect,
        ),
    },
    { icon: 'pencil', label: t('backups:editNotes'), onChoose: () => setNoting(true) },
  ]
  const remove: MenuItem = {
    icon: 'x',
    label: t('backups:delete'),
    off: isProtected ? t('backups:deleteProtected') : null,
    onChoose: () =>
      void navigate(paths.planRun(cluster, toPlanSearch({ runbook: 'backup-delete', input: { node, volid } }))),
  }
  return (
    <>
      <Menu
        size="small"
        label={t('backups:backupMenu', { time: formatDateTime(takenAt, locale) })}
        groups={() => [{ items: change }, ...(offered.has('backup-delete') ? [{ items: [remove] }] : [])]}
      />
      {isNoting && (
        <Suspense fallback={null}>
          <NotesDialog backup={backup} onClose={() => setNoting(false)} />
        </Suspense>
      )}
    </>
  )
}
