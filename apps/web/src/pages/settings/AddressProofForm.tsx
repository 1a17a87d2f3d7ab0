import type { TrustProof } from '@steward/contracts'
import { useState } from 'react'
import type { ApiError } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Notice, SelectField, TextField } from '../../ui/index.ts'

type Props = { error: ApiError; busy: boolean; onProof: (proof: TrustProof) => void }
const proofErrors = new Set([
  'proof-needed',
  'signed-out',
  'sign-in-refused',
  'second-factor-refused',
  'terminal-code-wrong',
])

/** Whether the server needs more proof than the permission to change settings before it trusts this address. */
export const needsAddressProof = (error: ApiError | null): error is ApiError =>
  error !== null && proofErrors.has(error.code)

/** Passwords are sent to this address from now on: root at the old address, or the code in Steward's log, confirms it. */
export function AddressProofForm({ error, busy, onProof }: Props) {
  const t = useT()
  const [by, setBy] = useState<'root' | 'code'>('root')
  const [secret, setSecret] = useState('')
  const [otp, setOtp] = useState('')
  const go = () => {
    if (busy || secret === '') return
    onProof(by === 'code' ? { code: secret.trim() } : { password: secret, ...(otp === '' ? {} : { otp }) })
    setSecret('')
    setOtp('')
  }
  return (
    <div className="grid content-start gap-4">
      <Notice tone="warn">{t('settings:proofLead')}</Notice>
      <SelectField
        label={t('settings:proofBy')}
        value={by}
        onChange={({ target }) => setBy(target.value === 'code' ? 'code' : 'root')}
      >
        <option value="root">{t('settings:proofRoot')}</option>
        <option value="code">{t('settings:proofCode')}</option>
      </SelectField>
      <TextField
        label={t(by === 'root' ? 'settings:proofPassword' : 'session:terminalCode')}
        type={by === 'root' ? 'password' : 'text'}
        {...(by === 'code' && { hint: t('settings:proofCodeHint') })}
        value={secret}
        onChange={({ target }) => setSecret(target.value)}
      />
      {by === 'root' && (
        <TextField
          label={t('settings:proofOtp')}
          hint={t('settings:proofOtpHint')}
          autoCapitalize="none"
          value={otp}
          onChange={({ target }) => setOtp(target.value)}
        />
      )}
      {error.code !== 'proof-needed' && <FormError error={error} />}
      <div className="flex flex-wrap items-center gap-2">
        <Button variant="primary" busy={busy} onClick={go}>
          {t('session:confirm')}
        </Button>
      </div>
    </div>
  )
}
