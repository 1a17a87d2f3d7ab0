import type { RunReply } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { useClusterId, Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { emptyRootCredentials, RootFields, type RootCredentialInput, toRootCredentials } from '../../runs/index.ts'
import { Section } from '../../ui/index.ts'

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
      <Form
        submit={{ ...submit, run: () => given.password !== '' && submit.run() }}
        action={t('run:rootGo')}
        icon="lock"
      >
        <div>
          <h3 className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
            {t('run:rootTitle')}
          </h3>
          <p className="text-sm text-ink-2">{t('run:rootWhy')}</p>
        </div>
        <RootFields given={given} onChange={setGiven} />
      </Form>
    </Section>
  )
}
