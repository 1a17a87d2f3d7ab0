import type { FindingRow } from '@steward/contracts'
import { useState } from 'react'
import { api, serverNow, useSession, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../facts/index.ts'
import { formatMoment } from '../../format/index.ts'
import { useSpeech } from '../../messages/index.ts'
import { Button, Notice, Quote, SelectField, TextField } from '../../ui/index.ts'

const day = 86_400
const spans = { snoozeDay: day, snoozeWeek: 7 * day, snoozeMonth: 30 * day } as const
type Span = keyof typeof spans
const isSpan = (text: string): text is Span => text in spans

/** Decisions of users about a finding, and a form for new ones. All have a reason and are visible to all users. */
export function FindingNotes({ row }: { row: FindingRow }) {
  const { t, locale } = useSpeech()
  const cluster = useClusterId()
  const session = useSession()
  const [reason, setReason] = useState('')
  const [span, setSpan] = useState<Span>('snoozeWeek')
  const params = { cluster }
  const snooze = useSubmit(
    async () =>
      void (await api.snoozeFinding({
        params,
        body: { id: row.id, until: Math.floor(serverNow() + spans[span]), reason },
      })),
  )
  const mark = useSubmit(async () => void (await api.markFinding({ params, body: { id: row.id, reason } })))
  const reopen = useSubmit(async () => void (await api.reopenFinding({ params, body: { id: row.id } })))
  const noted = row.snooze ?? row.onPurpose
  const off = session?.session?.admin
    ? undefined
    : t(session?.session?.mode === 'known' ? 'findings:needsSignIn' : 'findings:needsRight')
  return (
    <div className="grid content-start gap-4">
      {row.snooze && (
        <Notice>
          {t('findings:snoozedBy', { time: formatMoment(row.snooze.until, locale), by: row.snooze.by })}{' '}
          <Quote text={row.snooze.reason} max={300} />
        </Notice>
      )}
      {row.onPurpose && (
        <Notice>
          {t('findings:purposeBy', { by: row.onPurpose.by })} <Quote text={row.onPurpose.reason} max={300} />
        </Notice>
      )}
      {noted ? (
        <div className="flex flex-wrap items-center gap-2">
          <Button onClick={reopen.run} busy={reopen.busy} {...(off ? { off } : {})}>
            {t('findings:reopen')}
          </Button>
        </div>
      ) : (
        <>
          <div className="flex flex-wrap items-start gap-3">
            <TextField
              label={t('findings:reason')}
              hint={t('findings:reasonHint')}
              value={reason}
              onChange={({ target }) => setReason(target.value)}
            />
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
          </div>
          <div className="flex flex-wrap items-center gap-2">
            <Button onClick={() => reason.trim() !== '' && snooze.run()} busy={snooze.busy} {...(off ? { off } : {})}>
              {t('findings:snooze')}
            </Button>
            <Button onClick={() => reason.trim() !== '' && mark.run()} busy={mark.busy} {...(off ? { off } : {})}>
              {t('findings:onPurpose')}
            </Button>
          </div>
        </>
      )}
      <FormError error={snooze.error ?? mark.error ?? reopen.error} />
    </div>
  )
}
