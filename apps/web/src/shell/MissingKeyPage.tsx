import type { MissingKey } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, useSubmit } from '../api/index.ts'
import { Form } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { AddressLine, PageHead, Section, TextField } from '../ui/index.ts'
import { PlainPage } from './PlainPage.tsx'

/** Replaces every page while Steward cannot decrypt its secrets, and disappears when it can. */
export function MissingKeyPage({ missing: { file, problem } }: { missing: MissingKey }) {
  const t = useT()
  useQuery({ ...apiQuery('readSession'), refetchInterval: 2000 })
  const [code, setCode] = useState('')
  const [isReplaced, setReplaced] = useState(false)
  const replace = useSubmit(async () => {
    await api.replaceKey({ body: { code } })
    setReplaced(true)
  })
  return (
    <PlainPage>
      <PageHead title={t(`ownData:key-${problem}`)} size="headline" lead={t('ownData:keyLead')} />
      <Section label={t('ownData:keyBack')} heavy>
        <div className="grid max-w-[68ch] content-start gap-2">
          <p>{t('ownData:keyBackHow')}</p>
          <AddressLine address={file} />
          <p className="pt-2">{t('ownData:keyInBackup')}</p>
        </div>
      </Section>
      <Section label={t('ownData:keyLost')}>
        <Form
          submit={{ ...replace, busy: replace.busy || isReplaced }}
          action={t('ownData:keyCreate')}
          variant="plain"
          width="prose"
        >
          <p>{t('ownData:keyLostWhy')}</p>
          <TextField
            label={t('ownData:keyCode')}
            hint={t('ownData:keyCodeHint')}
            mono
            required
            autoComplete="off"
            value={code}
            onChange={({ target }) => setCode(target.value)}
          />
        </Form>
      </Section>
    </PlainPage>
  )
}
