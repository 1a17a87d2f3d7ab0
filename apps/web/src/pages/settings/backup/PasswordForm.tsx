import { shortestBackupPassword } from '@steward/contracts'
import { useState } from 'react'
import { useSubmit } from '../../../api/index.ts'
import { Form } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { TextField } from '../../../ui/index.ts'

type Props = {
  label: string
  action: string
  /** A password that is used unattended for months is typed twice. */
  isRepeated?: boolean
  onSubmit: (password: string) => Promise<void>
}

export function PasswordForm({ label, action, isRepeated = false, onSubmit }: Props) {
  const t = useT()
  const [password, setPassword] = useState('')
  const [repeated, setRepeated] = useState('')
  const [differs, setDiffers] = useState(false)
  const submit = useSubmit(async () => {
    await onSubmit(password)
    setPassword('')
    setRepeated('')
  })
  const run = () => {
    const isDifferent = isRepeated && repeated !== password
    setDiffers(isDifferent)
    if (!isDifferent) submit.run()
  }
  const field = { type: 'password', autoComplete: 'new-password', required: true }
  return (
    <Form submit={{ ...submit, run }} action={action} variant="plain" width="wide">
      <TextField
        {...field}
        label={label}
        hint={t('ownData:passwordHint')}
        minLength={shortestBackupPassword}
        value={password}
        onChange={({ target }) => setPassword(target.value)}
      />
      {isRepeated && (
        <TextField
          {...field}
          label={t('ownData:passwordRepeat')}
          error={differs ? t('ownData:passwordDiffers') : undefined}
          value={repeated}
          onChange={({ target }) => setRepeated(target.value)}
        />
      )}
    </Form>
  )
}
