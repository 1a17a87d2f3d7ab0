import { useT } from '../../messages/index.ts'
import { TextField } from '../../ui/index.ts'

export type RootCredentialInput = { password: string; otp: string }
export const emptyRootCredentials: RootCredentialInput = { password: '', otp: '' }
export const toRootCredentials = ({ password, otp }: RootCredentialInput) => ({
  password,
  ...(otp === '' ? {} : { otp }),
})

/** The sign-in of root@pam for one run. */
export function RootFields({
  given,
  onChange,
}: {
  given: RootCredentialInput
  onChange: (given: RootCredentialInput) => void
}) {
  const t = useT()
  return (
    <div className="grid max-w-88 gap-4">
      <TextField
        label={t('run:rootPassword')}
        type="password"
        autoComplete="off"
        value={given.password}
        onChange={({ target }) => onChange({ ...given, password: target.value })}
      />
      <TextField
        label={t('run:rootOtp')}
        hint={t('run:rootOtpHint')}
        autoCapitalize="none"
        autoComplete="one-time-code"
        value={given.otp}
        onChange={({ target }) => onChange({ ...given, otp: target.value })}
      />
    </div>
  )
}
