import type { MissingKey } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, useState } from 'react'
import { api, apiQuery, useSubmit } from '../api/index.ts'
import { FormError } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { AddressLine, Button, PageHead, Section, TextField } from '../ui/index.ts'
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
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (!replace.busy && !isReplaced) replace.run()
  }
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
        <form onSubmit={onSubmit} className="grid max-w-[68ch] content-start justify-items-start gap-4">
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
          <FormError error={replace.error} />
          <Button type="submit" busy={replace.busy || isReplaced}>
            {t('ownData:keyCreate')}
          </Button>
        </form>
      </Section>
    </PlainPage>
  )
}
