import type { SecondFactorMethod, Session } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Segmented, TextField } from '../../ui/index.ts'

export type Challenge = {
  challenge: string
  methods: readonly SecondFactorMethod[]
  unsupported: readonly string[]
  user: string
}
type Props = { challenge: Challenge; onDone: (session: Session) => Promise<void>; onBack: () => void }

export function SecondFactorForm({ challenge: { challenge, methods, unsupported }, onDone, onBack }: Props) {
  const t = useT()
  const [method, setMethod] = useState<SecondFactorMethod>(methods[0] ?? 'totp')
  const [typed, setTyped] = useState('')
  const submit = useSubmit(async () => {
    const response = method === 'totp' ? typed.replace(/\s/g, '') : typed.trim()
    const reply = await api.answerSecondFactor({ body: { challenge, method, response } })
    if (reply.kind === 'signed-in') await onDone(reply.session)
  })
  const run = () => {
    if (typed !== '') submit.run()
  }
  return (
    <Form
      submit={{ ...submit, run }}
      action={t('session:confirm')}
      onCancel={onBack}
      cancelLabel={t('back')}
      width="narrow"
    >
      {methods.length > 1 && (
        <Segmented
          label={t('session:secondKind')}
          value={method}
          onChange={setMethod}
          options={methods.map((value) => ({ value, label: t(`session:${value}`) }))}
        />
      )}
      <TextField
        key={method}
        label={t(`session:${method}`)}
        hint={t(`session:${method}Hint`)}
        name="otp"
        mono
        // Entering the code is the only thing to do here, so the field takes the focus.
        // oxlint-disable-next-line jsx-a11y/no-autofocus
        autoFocus
        autoComplete="one-time-code"
        inputMode={method === 'totp' ? 'numeric' : 'text'}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      {unsupported.length > 0 && (
        <p className="text-sm text-ink-2">{t('session:secondUnsupported', { kinds: unsupported.join(', ') })}</p>
      )}
    </Form>
  )
}
