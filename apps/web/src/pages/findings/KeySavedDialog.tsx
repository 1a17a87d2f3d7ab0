import type { FindingRow } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CodeLine, Dialog, sanitizeInlineName, TextField } from '../../ui/index.ts'

/** Records where a Backup Server's encryption key is saved, which ends the problem for this key. */
export function KeySavedDialog({ row, onClose }: { row: FindingRow; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const [place, setPlace] = useState('')
  const storage = sanitizeInlineName(String(row.params['storage']), 64)
  const fingerprint = sanitizeInlineName(String(row.params['fingerprint']), 23)
  const submit = useSubmit(async () => {
    await api.markFinding({ params: { cluster }, body: { id: row.id, reason: place.trim() } })
    onClose()
  })
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('findings:verb-keySaved')}
      lead={t('findings:keyLead', { storage, fingerprint })}
    >
      <CodeLine command={`cat /etc/pve/priv/storage/${storage}.enc`} />
      <form
        className="grid gap-4"
        onSubmit={(event) => {
          event.preventDefault()
          submit.run()
        }}
      >
        <TextField
          label={t('findings:keyPlace')}
          hint={t('findings:keyPlaceHint')}
          required
          // Too short for the key itself, which must not end up in the audit log.
          maxLength={40}
          value={place}
          onChange={({ target }) => setPlace(target.value)}
        />
        <FormError error={submit.error} />
        <div className="flex gap-2 max-sm:grid">
          <Button type="submit" variant="primary" busy={submit.busy}>
            {t('findings:verb-keySaved')}
          </Button>
          <Button onClick={onClose}>{t('cancel')}</Button>
        </div>
      </form>
    </Dialog>
  )
}
