import type { DemoInfo, Session } from '@steward/contracts'
import { api, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Disclosure, Section } from '../../ui/index.ts'
import { DemoAccounts, type PrefilledAccount } from './DemoAccounts.tsx'

type Props = {
  demo: DemoInfo
  cluster: string
  onDone: (session: Session) => Promise<void>
  onFill: (filled: PrefilledAccount) => void
}

/** One press signs in as root@pam. The other accounts fill in the form below. */
export function EnterDemo({ demo, cluster, onDone, onFill }: Props) {
  const t = useT()
  const root = demo.accounts.find(({ username, totpSecret }) => username === 'root@pam' && totpSecret === undefined)
  const submit = useSubmit(async (password: string) => {
    const reply = await api.signIn({ body: { cluster, username: 'root', realm: 'pam', password } })
    if (reply.kind === 'signed-in') await onDone(reply.session)
  })
  return (
    <Section label={t('shell:demo')} small={t('session:demoSmall')}>
      <div className="grid max-w-120 gap-3">
        {root && (
          <Button variant="primary" size="field" busy={submit.busy} onClick={() => submit.run(root.password)}>
            {t('session:demoEnter')}
          </Button>
        )}
        <FormError error={submit.error} />
        <Disclosure summary={t('session:demoTitle')}>
          <DemoAccounts demo={demo} onFill={onFill} />
        </Disclosure>
      </div>
    </Section>
  )
}
