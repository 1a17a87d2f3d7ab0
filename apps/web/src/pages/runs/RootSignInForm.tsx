import type { RunReply } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { emptyRootCredentials, RootFields, type RootCredentialInput, toRootCredentials } from '../../runs/index.ts'
import { Button, Section } from '../../ui/index.ts'

/** Asks for root@pam's password for this run only. The password is cleared from memory as soon as it is sent. */
export function RootSignInForm({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const [given, setGiven] = useState<RootCredentialInput>(emptyRootCredentials)
  const submit = useSubmit(async () => {
    setGiven(emptyRootCredentials)
    await api.signInForRun({ params: { cluster, run: String(run.id) }, body: toRootCredentials(given) })
    await invalidate('readRun', 'listRuns')
  })
  return (
    <Section label={t('run:yourTurn')} small={t('run:yourTurnSmall')} heavy>
      <form
        className="grid content-start gap-4"
        onSubmit={(event) => {
          event.preventDefault()
          if (!submit.busy && given.password !== '') submit.run()
        }}
      >
        <div>
          <h3 className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
            {t('run:rootTitle')}
          </h3>
          <p className="text-sm text-ink-2">{t('run:rootWhy')}</p>
        </div>
        <RootFields given={given} onChange={setGiven} />
        <FormError error={submit.error} />
        <div className="flex flex-wrap items-center gap-2">
          <Button type="submit" variant="primary" icon="lock" busy={submit.busy}>
            {t('run:rootGo')}
          </Button>
        </div>
      </form>
    </Section>
  )
}
