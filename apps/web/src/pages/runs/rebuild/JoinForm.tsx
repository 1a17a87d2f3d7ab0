import { useState } from 'react'
import { CertificateField } from '../../../forms/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, TextField } from '../../../ui/index.ts'
import type { ChoiceProps } from './choices.ts'

type Props = Pick<ChoiceProps, 'onChange'> & { node: string; at: { address: string; port: number }; isBusy: boolean }

/** The passwords are sent on submit only, because PVE counts each wrong one. */
export function JoinForm({ node, at, isBusy, onChange }: Props) {
  const t = useT()
  const [values, setValues] = useState({
    address: at.address,
    port: String(at.port),
    password: '',
    clusterPassword: '',
  })
  const [fingerprint, setFingerprint] = useState('')
  const field = (name: keyof typeof values) => ({
    label: t(`rebuild:join-${name}`, { node }),
    required: true,
    value: values[name],
    onChange: ({ target }: { target: { value: string } }) => setValues({ ...values, [name]: target.value }),
  })
  return (
    <form
      className="grid max-w-xl grid-cols-1 gap-4 pt-2"
      onSubmit={(event) => {
        event.preventDefault()
        if (fingerprint)
          onChange({ join: { ...values, address: values.address.trim(), port: Number(values.port), fingerprint } })
      }}
    >
      <div className="grid grid-cols-[minmax(0,1fr)_6rem] gap-3">
        <TextField {...field('address')} ascii />
        <TextField {...field('port')} inputMode="numeric" ascii />
      </div>
      <CertificateField
        label={t('rebuild:certificate')}
        error={undefined}
        at={values}
        value={fingerprint}
        onChange={setFingerprint}
      />
      <TextField {...field('password')} type="password" autoComplete="off" />
      <TextField {...field('clusterPassword')} type="password" autoComplete="off" />
      <div>
        <Button type="submit" variant="primary" busy={isBusy} off={fingerprint ? null : t('rebuild:confirmFirst')}>
          {t('rebuild:showPlan')}
        </Button>
      </div>
    </form>
  )
}
