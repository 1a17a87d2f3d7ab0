import {
  isTargetKind,
  targetFields,
  type NotificationTarget,
  type TargetSettings,
  type TargetField,
} from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { CheckField, SelectField, TextField } from '../../../ui/index.ts'
import { PushFields } from './PushFields.tsx'
import { targetFieldsOf, targetFieldValue } from './target-choices.ts'

type Secrets = Readonly<Record<string, string>>
type Props = {
  /** null until the target is saved. */
  target: NotificationTarget | null
  choices: TargetSettings
  onChange: (patch: Partial<TargetSettings>) => void
  secrets: Secrets
  onSecrets: (secrets: Secrets) => void
}

/** The service that notifications go to, and how it is reached. */
export function ServiceFields({ target, choices, onChange, secrets, onSecrets }: Props) {
  const t = useT()
  return (
    <>
      <SelectField
        label={t('notifications:kind')}
        value={choices.kind}
        onChange={({ target: { value } }) =>
          isTargetKind(value) &&
          // An MQTT broker is usually on the local network.
          onChange({ kind: value, settings: {}, isPrivate: value === 'homeassistant' })
        }
      >
        {Object.keys(targetFields)
          .filter(isTargetKind)
          .map((kind) => (
            <option key={kind} value={kind}>
              {t(`notifications:kind-${kind}`)}
            </option>
          ))}
      </SelectField>
      <TextField
        label={t('notifications:name')}
        value={choices.name}
        maxLength={60}
        placeholder={t(`notifications:kind-${choices.kind}`)}
        onChange={(event) => onChange({ name: event.target.value })}
      />
      {choices.kind === 'push' && (
        <PushFields
          isKept={target?.kind === 'push'}
          isExpired={target?.isExpired ?? false}
          onAllowed={(subscription, device) => {
            onSecrets(subscription)
            if (choices.name.trim() === '') onChange({ name: device })
          }}
        />
      )}
      {(choices.kind === 'push' ? [] : targetFieldsOf(choices)).map((field) => (
        <ServiceField
          key={`${choices.kind} ${field.name}`}
          field={field}
          isKept={target?.kind === choices.kind && target.secrets.includes(field.name)}
          value={field.secret ? (secrets[field.name] ?? '') : targetFieldValue(choices, field)}
          onValue={(value) =>
            field.secret
              ? onSecrets({ ...secrets, [field.name]: value })
              : onChange({ settings: { ...choices.settings, [field.name]: value } })
          }
        />
      ))}
      {choices.kind !== 'push' && (
        <CheckField
          label={t('notifications:isPrivate')}
          checked={choices.isPrivate}
          onChange={(event) => onChange({ isPrivate: event.target.checked })}
        />
      )}
    </>
  )
}

type ServiceFieldProps = { field: TargetField; isKept: boolean; value: string; onValue: (value: string) => void }

function ServiceField({ field: { name, secret, optional, choices }, isKept, value, onValue }: ServiceFieldProps) {
  const t = useT()
  // The IDs are made from `targetFields`. A test checks that each exists.
  const say = t.byId
  const label = say(`notifications:field-${name}`)
  if (choices)
    return (
      <SelectField label={label} value={value} onChange={(event) => onValue(event.target.value)}>
        {choices.map((choice) => (
          <option key={choice} value={choice}>
            {say(`notifications:choice-${choice}`)}
          </option>
        ))}
      </SelectField>
    )
  const hint = isKept
    ? t('notifications:kept')
    : name === 'signing'
      ? t('notifications:signingHint')
      : optional
        ? t('notifications:optional')
        : undefined
  return (
    <TextField
      label={label}
      {...(hint !== undefined && { hint })}
      {...(secret && { type: 'password', autoComplete: 'new-password' })}
      mono={name === 'server' || name === 'url'}
      value={value}
      required={!optional && !isKept}
      onChange={(event) => onValue(event.target.value)}
    />
  )
}
