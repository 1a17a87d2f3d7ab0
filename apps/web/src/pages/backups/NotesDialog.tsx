import type { GuestBackup } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery, retriesIfPaused } from '../../api/index.ts'
import { useClusterId, DialogForm, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { startOrConfirm } from '../../runs/index.ts'
import { TextAreaField } from '../../ui/index.ts'

export function NotesDialog({ backup: { node, volid }, onClose }: { backup: GuestBackup; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const requestOf = (notes: string) => ({ runbook: 'backup-note', input: { node, volid, notes } }) as const
  // Lists only have the first line of the notes, but a plan has all of them as the former value.
  const query = useQuery({
    ...apiQuery('planRun', { params: { cluster }, body: requestOf('') }),
    gcTime: 0,
    retry: retriesIfPaused,
  })
  const notes = query.data?.steps[0]?.change[0]?.from ?? ''
  const [text, setText] = useState<string | null>(null)
  const title = t('backups:editNotes')
  const run = () => {
    if (text !== null && text !== notes) void startOrConfirm(cluster, requestOf(text), title)
    onClose()
  }
  return (
    <DialogForm onClose={onClose} title={title} submit={{ run }} action={query.data && t('backups:saveNotes')}>
      <QueryBoundary query={query} keepsContent>
        {() => (
          <TextAreaField
            label={t('backups:notes')}
            rows={3}
            maxLength={1024}
            value={text ?? notes}
            onChange={({ target }) => setText(target.value)}
          />
        )}
      </QueryBoundary>
    </DialogForm>
  )
}
