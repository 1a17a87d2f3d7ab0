import type { FindingRow } from '@steward/contracts'
import { useState } from 'react'
import { api, serverNow, useSubmit } from '../../api/index.ts'
import { useClusterId, DialogForm } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { SelectField, TextField } from '../../ui/index.ts'

const day = 86_400
const spans = { snoozeDay: day, snoozeWeek: 7 * day, snoozeMonth: 30 * day } as const
type Span = keyof typeof spans
const isSpan = (text: string): text is Span => text in spans

export type SnoozeChoice = 'snooze' | 'onPurpose' | 'reopen'
type Props = { choice: SnoozeChoice; title: string; rows: readonly FindingRow[]; onClose: () => void }

/** Hides a problem for a while or for good, or shows it again. All users see the reason. */
export function SnoozeDialog({ choice, title, rows, onClose }: Props) {
  const t = useT()
  const params = { cluster: useClusterId() }
  const [reason, setReason] = useState('')
  const [isMissing, setMissing] = useState(false)
  const [span, setSpan] = useState<Span>('snoozeWeek')
  const send = (id: string) => {
    if (choice === 'reopen') return api.reopenFinding({ params, body: { id } })
    if (choice === 'onPurpose') return api.markFinding({ params, body: { id, reason } })
    return api.snoozeFinding({ params, body: { id, until: Math.floor(serverNow() + spans[span]), reason } })
  }
  const submit = useSubmit(async () => {
    for (const { id } of rows) await send(id)
    onClose()
  })
  const run = () => (choice !== 'reopen' && reason.trim() === '' ? setMissing(true) : submit.run())
  return (
    <DialogForm
      onClose={onClose}
      title={t(`findings:${choice}`)}
      lead={title}
      submit={{ ...submit, run }}
      action={t(`findings:${choice}`)}
    >
      {choice !== 'reopen' && (
        <TextField
          label={t('findings:reason')}
          hint={t('findings:reasonHint')}
          error={isMissing && reason.trim() === '' ? t('findings:reasonMissing') : undefined}
          value={reason}
          onChange={({ target }) => setReason(target.value)}
        />
      )}
      {choice === 'snooze' && (
        <SelectField
          label={t('findings:snoozeUntil')}
          value={span}
          onChange={({ target }) => isSpan(target.value) && setSpan(target.value)}
        >
          {Object.keys(spans)
            .filter(isSpan)
            .map((name) => (
              <option key={name} value={name}>
                {t(`findings:${name}`)}
              </option>
            ))}
        </SelectField>
      )}
    </DialogForm>
  )
}
