import type { GuestBackup } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery, retriesIfPaused, toApiError } from '../../api/index.ts'
import { ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { startOrConfirm } from '../../runs/index.ts'
import { Button, Dialog, Loading, TextAreaField } from '../../ui/index.ts'

export function NotesDialog({ backup: { node, volid }, onClose }: { backup: GuestBackup; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const requestOf = (notes: string) => ({ runbook: 'backup-note', input: { node, volid, notes } }) as const
  // Lists only have the first line of the notes, but a plan has all of them as the former value.
  const { data: plan, error } = useQuery({
    ...apiQuery('planRun', { params: { cluster }, body: requestOf('') }),
    gcTime: 0,
    retry: retriesIfPaused,
  })
  const notes = plan?.steps[0]?.change[0]?.from ?? ''
  const [text, setText] = useState<string | null>(null)
  const title = t('backups:editNotes')
  return (
    <Dialog open onClose={onClose} title={title}>
      <form
        className="grid gap-4"
        onSubmit={(event) => {
          event.preventDefault()
          if (text !== null && text !== notes) void startOrConfirm(cluster, requestOf(text), title)
          onClose()
        }}
      >
        {plan ? (
          <TextAreaField
            label={t('backups:notes')}
            rows={3}
            maxLength={1024}
            value={text ?? notes}
            onChange={({ target }) => setText(target.value)}
          />
        ) : error ? (
          <ErrorNotice error={toApiError(error)} />
        ) : (
          <Loading rows={3} />
        )}
        <div className="flex gap-2">
          {plan && (
            <Button type="submit" variant="primary">
              {t('backups:saveNotes')}
            </Button>
          )}
          <Button onClick={onClose}>{t('cancel')}</Button>
        </div>
      </form>
    </Dialog>
  )
}
