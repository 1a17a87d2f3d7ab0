import { type ReactNode, useState } from 'react'
import { Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { TextField } from '../../ui/index.ts'

const key = 'setup-address'

/** The address that was typed in this tab, so that a reload does not lose it. */
export const typedAddress = (): string | null => sessionStorage.getItem(key)
export const forgetTypedAddress = (): void => sessionStorage.removeItem(key)

type Props = { suggested: string; busy: boolean; error: ReactNode; onEnter: (address: string) => void }

export function AddressForm({ suggested, busy, error, onEnter }: Props) {
  const t = useT()
  const [address, setAddress] = useState(typedAddress() ?? suggested)
  const run = () => {
    if (address.trim() !== '') onEnter(address.trim())
  }
  return (
    <Form submit={{ run, busy }} action={t('setup:addressGo')} width="narrow">
      <p className="text-ink-2">{t('setup:addressLead')}</p>
      <TextField
        ascii
        label={t('setup:address')}
        hint={t('setup:addressHint')}
        autoCapitalize="none"
        inputMode="url"
        spellCheck={false}
        value={address}
        placeholder="192.168.1.10"
        onChange={(event) => {
          setAddress(event.target.value)
          sessionStorage.setItem(key, event.target.value)
        }}
      />
      {error}
    </Form>
  )
}
