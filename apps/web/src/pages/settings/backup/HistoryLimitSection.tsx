import { historyLimitsDays, type HistoryLimitDays } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, invalidate, useSubmit } from '../../../api/index.ts'
import { Form, QueryBoundary } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Notice, Section, SelectField } from '../../../ui/index.ts'

export function HistoryLimitSection() {
  const t = useT()
  return (
    <Section label={t('ownData:history')} heavy>
      <QueryBoundary query={useQuery(apiQuery('readHistoryLimit'))} rows={2} keepsContent>
        {({ days }) => <HistoryLimitForm stored={days} />}
      </QueryBoundary>
    </Section>
  )
}

function HistoryLimitForm({ stored }: { stored: HistoryLimitDays | null }) {
  const t = useT()
  const [chosen, setChosen] = useState<HistoryLimitDays | null>()
  const days = chosen === undefined ? stored : chosen
  const save = useSubmit(async () => {
    await api.saveHistoryLimit({ body: { days } })
    await invalidate('readHistoryLimit')
    setChosen(undefined)
  })
  const deletes = days !== null && (stored === null || days < stored)
  return (
    <Form
      submit={save}
      action={days !== stored && t('ownData:historySave')}
      variant={deletes ? 'danger' : 'primary'}
      isCancelFirst={false}
      width="wide"
    >
      <SelectField
        label={t('ownData:historyKeep')}
        hint={t('ownData:historyHint')}
        value={days ?? ''}
        onChange={({ target }) => setChosen(historyLimitsDays.find((count) => String(count) === target.value) ?? null)}
      >
        <option value="">{t('ownData:historyAlways')}</option>
        {historyLimitsDays.map((count) => (
          <option key={count} value={count}>
            {t('ownData:historyDays', { count })}
          </option>
        ))}
      </SelectField>
      {deletes && <Notice tone="warn">{t('ownData:historyDeletes', { count: days })}</Notice>}
    </Form>
  )
}
