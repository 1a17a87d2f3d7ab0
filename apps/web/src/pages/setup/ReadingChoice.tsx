import type { PermissionCheck } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError, Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, TextField } from '../../ui/index.ts'
import { CreateReadingAccount, type ReadingProps } from './CreateReadingAccount.tsx'

const ways = ['Make', 'Paste', 'SignIn'] as const
type Way = (typeof ways)[number]

export function ReadingChoice({ cluster, onDone, onSignedIn }: ReadingProps) {
  const t = useT()
  const [way, setWay] = useState<Way>('Make')
  const signIn = useSubmit(async () => {
    await api.readWithSignIn({ params: { cluster } })
    onDone(null)
  })
  return (
    <div className="grid content-start gap-4">
      <p className="text-ink-2">{t('setup:readLead')}</p>
      <fieldset>
        <legend className="sr-only">{t('setup:readTitle')}</legend>
        {ways.map((value) => (
          <label
            key={value}
            className="grid cursor-pointer grid-cols-[1.25rem_minmax(0,1fr)] gap-x-3 border-t border-line py-4 first-of-type:border-t-0 first-of-type:pt-0"
          >
            <input
              className="mt-0.5 size-4.5 accent-accent"
              type="radio"
              name="way"
              checked={way === value}
              onChange={() => setWay(value)}
            />
            <span>
              <b className="block font-medium">{t(`setup:read${value}`)}</b>
              <small className="block text-sm text-ink-2">{t(`setup:read${value}About`)}</small>
            </span>
          </label>
        ))}
      </fieldset>
      {way === 'Make' && <CreateReadingAccount cluster={cluster} onDone={onDone} onSignedIn={onSignedIn} />}
      {way === 'Paste' && <PasteToken cluster={cluster} onDone={onDone} />}
      {way === 'SignIn' && (
        <div className="grid content-start gap-2">
          <FormError error={signIn.error} />
          <div className="flex flex-wrap items-center gap-2">
            <Button variant="primary" busy={signIn.busy} onClick={() => signIn.run()}>
              {t('setup:signInGo')}
            </Button>
          </div>
        </div>
      )}
    </div>
  )
}

function PasteToken({ cluster, onDone }: { cluster: string; onDone: (check: PermissionCheck) => void }) {
  const t = useT()
  const [token, setToken] = useState('')
  const submit = useSubmit(async () => {
    onDone(await api.pasteToken({ params: { cluster }, body: { token: token.trim() } }))
  })
  const run = () => {
    if (token.trim() !== '') submit.run()
  }
  return (
    <Form submit={{ ...submit, run }} action={t('setup:pasteGo')} width="narrow">
      <TextField
        label={t('setup:token')}
        hint={t('setup:tokenHint')}
        mono
        spellCheck={false}
        autoCapitalize="none"
        value={token}
        onChange={(event) => setToken(event.target.value)}
      />
    </Form>
  )
}
