import type { RebuildStorage } from '@steward/contracts'
import { readBackupKey } from '@steward/pve-format'
import { useState } from 'react'
import { useT } from '../../../messages/index.ts'
import { Button, CheckField, sanitizeInlineName, StatusLabel, TextAreaField, TextField } from '../../../ui/index.ts'
import { toggled, type ChoiceProps } from './choices.ts'

const marks = {
  boot: 'off',
  ready: 'ok',
  found: 'notice',
  incomplete: 'warn',
  missing: 'warn',
  locked: 'warn',
  disabled: 'off',
  lost: 'off',
} as const

export const PlannedStorages = ({ storages, ...props }: ChoiceProps & { storages: readonly RebuildStorage[] }) => (
  <ul>
    {storages.map((storage) => (
      <Row key={storage.id} storage={storage} {...props} />
    ))}
  </ul>
)

function Row(props: ChoiceProps & { storage: RebuildStorage }) {
  const t = useT()
  const { storage, choices, onChange } = props
  const { id, type, location, disks, state, needs } = storage
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-y-1 border-b border-line py-2.5 text-sm wrap-anywhere last:border-b-0 md:grid-cols-[20%_minmax(0,1fr)_auto]">
      <span className="font-medium">{id}</span>
      <div className="max-md:order-1 max-md:col-span-full">
        <StatusLabel mark={marks[state]} tone={marks[state] === 'warn' ? 'warn' : 'plain'} wrap>
          {t(`rebuild:storage-${state}`)}
        </StatusLabel>
        <p className="text-xs text-ink-3">
          {sanitizeInlineName([type, location, ...disks].filter(Boolean).join(' · '), 400)}
        </p>
        {needs.length > 0 && state !== 'lost' && <Credentials {...props} />}
      </div>
      {state !== 'boot' && state !== 'ready' && (
        <CheckField
          label={
            <>
              {t('rebuild:markLost')} <span className="sr-only">{id}</span>
            </>
          }
          checked={choices.lost?.includes(id) ?? false}
          onChange={({ target }) => onChange({ lost: toggled(choices.lost, id, target.checked) })}
        />
      )}
    </li>
  )
}

function Credentials({ storage: { id, needs }, choices, onChange }: ChoiceProps & { storage: RebuildStorage }) {
  const t = useT()
  const [password, setPassword] = useState('')
  const [key, setKey] = useState('')
  const parsed = key === '' ? null : readBackupKey(key)
  const keyError = typeof parsed === 'string' ? t(`rebuild:key-${parsed}`) : null
  return (
    <form
      className="grid max-w-112 justify-items-start gap-3 pt-3 *:[div]:w-full"
      onSubmit={(event) => {
        event.preventDefault()
        if (keyError) return
        onChange({
          ...(password && { passwords: { ...choices.passwords, [id]: password } }),
          ...(key && { keys: { ...choices.keys, [id]: key } }),
        })
      }}
    >
      {needs.includes('password') && (
        <TextField
          label={t('rebuild:password', { storage: id })}
          type="password"
          autoComplete="off"
          required
          value={password}
          onChange={({ target }) => setPassword(target.value)}
        />
      )}
      {needs.includes('key') && (
        <TextAreaField
          label={t('rebuild:key', { storage: id })}
          hint={t('rebuild:keyHint')}
          error={keyError}
          spellCheck={false}
          mono
          required
          value={key}
          onChange={({ target }) => setKey(target.value)}
        />
      )}
      <Button type="submit">{t('rebuild:useCredentials')}</Button>
    </form>
  )
}
