import type { TargetSettings } from '@steward/contracts'
import { chooseLocale, languages, locales } from '@steward/messages'
import { useT } from '../../../messages/index.ts'
import { CheckField, SelectField, TextField } from '../../../ui/index.ts'
import { ProblemFilterFields } from './ProblemFilterFields.tsx'
import { defaultQuietHours } from './target-choices.ts'

const repeats = [1, 4, 12, 24]

type Props = { choices: TargetSettings; onChange: (patch: Partial<TargetSettings>) => void }

/** The problems that a target receives, at which times, and in which language. */
export function DeliveryFields({
  choices: { severity, route, quiet, repeatHours, monthly = false, locale },
  onChange,
}: Props) {
  const t = useT()
  const { timeZone } = defaultQuietHours()
  return (
    <>
      <SelectField
        label={t('notifications:severity')}
        value={severity}
        onChange={({ target: { value } }) =>
          onChange({ severity: value === 'critical' || value === 'notice' ? value : 'warning' })
        }
      >
        {(['critical', 'warning', 'notice'] as const).map((minSeverity) => (
          <option key={minSeverity} value={minSeverity}>
            {t(`notifications:least-${minSeverity}`)}
          </option>
        ))}
      </SelectField>
      <ProblemFilterFields route={route} onChange={(patch) => onChange({ route: { ...route, ...patch } })} />
      <CheckField
        label={t('notifications:quiet')}
        checked={quiet !== null}
        onChange={(event) => onChange({ quiet: event.target.checked ? defaultQuietHours() : null })}
      />
      {quiet && (
        <div className="grid grid-cols-2 gap-3">
          {(['from', 'to'] as const).map((end) => (
            <TextField
              key={end}
              label={t(end === 'from' ? 'notifications:quietFrom' : 'notifications:quietTo')}
              type="time"
              required
              value={quiet[end]}
              onChange={(event) => onChange({ quiet: { ...quiet, [end]: event.target.value, timeZone } })}
            />
          ))}
        </div>
      )}
      <SelectField
        label={t('notifications:repeat')}
        value={repeatHours ?? ''}
        onChange={({ target: { value } }) => onChange({ repeatHours: value === '' ? null : Number(value) })}
      >
        <option value="">{t('notifications:repeatNever')}</option>
        {repeats.map((count) => (
          <option key={count} value={count}>
            {t('notifications:repeatHours', { count })}
          </option>
        ))}
      </SelectField>
      <CheckField
        label={t('notifications:monthly')}
        checked={monthly}
        onChange={(event) => onChange({ monthly: event.target.checked })}
      />
      <SelectField
        label={t('notifications:language')}
        value={locale}
        onChange={({ target: { value } }) => onChange({ locale: chooseLocale([value]) })}
      >
        {locales.map((value) => (
          <option key={value} value={value}>
            {languages[value].name}
          </option>
        ))}
      </SelectField>
    </>
  )
}
