import { historyLimitsDays, type HistoryLimitDays } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, invalidate, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, Notice, Section, SelectField } from '../../../ui/index.ts'

export function HistoryLimitSection() {
  const t = useT()
  const stored = useQuery(apiQuery('readHistoryLimit')).data?.days
  const [chosen, setChosen] = useState<HistoryLimitDays | null>()
  const days = chosen === undefined ? stored : chosen
  const save = useSubmit(async (wanted: HistoryLimitDays | null) => {
    await api.saveHistoryLimit({ body: { days: wanted } })
    await invalidate('readHistoryLimit')
    setChosen(undefined)
  })
  if (stored === undefined || days === undefined) return null
  const deletes = days !== null && (stored === null || days < stored)
  return (
    <Section label={t('ownData:history')} heavy>
      <div className="grid max-w-[68ch] content-start gap-4">
        <SelectField
          label={t('ownData:historyKeep')}
          hint={t('ownData:historyHint')}
          value={days ?? ''}
          onChange={({ target }) =>
            setChosen(historyLimitsDays.find((count) => String(count) === target.value) ?? null)
          }
        >
          <option value="">{t('ownData:historyAlways')}</option>
          {historyLimitsDays.map((count) => (
            <option key={count} value={count}>
              {t('ownData:historyDays', { count })}
            </option>
          ))}
        </SelectField>
        {deletes && <Notice tone="warn">{t('ownData:historyDeletes', { count: days })}</Notice>}
        {days !== stored && (
          <div className="flex flex-wrap items-center gap-2">
            <Button variant={deletes ? 'danger' : 'primary'} busy={save.busy} onClick={() => save.run(days)}>
              {t('ownData:historySave')}
            </Button>
            <FormError error={save.error} />
          </div>
        )}
      </div>
    </Section>
  )
}
