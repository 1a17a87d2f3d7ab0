import type { Freeze } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate, serverNow, useSubmit } from '../../api/index.ts'
import { DialogForm } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { SelectField, TextField } from '../../ui/index.ts'

const hours = [1, 4, 12, 24, 72] as const
const usual = '4'

type Props = { cluster: string; name: string; freeze: Freeze | null; onClose: () => void }

/** Pauses or resumes all of Steward's changes to this cluster. */
export function FreezeDialog({ cluster, name, freeze, onClose }: Props) {
  const t = useT()
  const [length, setLength] = useState<string>(usual)
  const [reason, setReason] = useState('')
  const submit = useSubmit(async () => {
    const until = length === 'open' ? null : serverNow() + Number(length) * 3600
    const body = freeze ? { frozen: false } : { frozen: true, until, reason: reason.trim() }
    await api.changeFreeze({ params: { cluster }, body })
    await invalidate('readCluster', 'listRuns')
    onClose()
  })
  return (
    <DialogForm
      onClose={onClose}
      title={t(freeze ? 'run:thawTitle' : 'run:freezeTitle', { name })}
      lead={<p>{t(freeze ? 'run:thawLead' : 'run:freezeLead')}</p>}
      submit={submit}
      action={t(freeze ? 'run:thaw' : 'run:freezeGo')}
      isCancelFirst
    >
      {!freeze && (
        <>
          <SelectField label={t('run:freezeFor')} value={length} onChange={({ target }) => setLength(target.value)}>
            {hours.map((count) => (
              <option key={count} value={count}>
                {t('run:freezeHours', { count })}
              </option>
            ))}
            <option value="open">{t('run:freezeOpen')}</option>
          </SelectField>
          <TextField
            label={t('run:freezeReason')}
            hint={t('run:freezeReasonHint')}
            value={reason}
            maxLength={200}
            onChange={({ target }) => setReason(target.value)}
          />
        </>
      )}
    </DialogForm>
  )
}
