import type { FindingRow } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { useClusterId, DialogForm } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { CodeLine, sanitizeInlineName, TextField } from '../../ui/index.ts'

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
    <DialogForm
      onClose={onClose}
      title={t('findings:verb-keySaved')}
      lead={t('findings:keyLead', { storage, fingerprint })}
      submit={submit}
      action={t('findings:verb-keySaved')}
    >
      <CodeLine command={`cat /etc/pve/priv/storage/${storage}.enc`} />
      <TextField
        label={t('findings:keyPlace')}
        hint={t('findings:keyPlaceHint')}
        required
        // Too short for the key itself, which must not end up in the audit log.
        maxLength={40}
        value={place}
        onChange={({ target }) => setPlace(target.value)}
      />
    </DialogForm>
  )
}
