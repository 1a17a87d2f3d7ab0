import type { TargetChoices } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { CheckField, SelectField, TextField } from '../../../ui/index.ts'
import { night } from './target-choices.ts'
import { RouteFields } from './RouteFields.tsx'

const repeats = [1, 4, 12, 24]

type Props = { choices: TargetChoices; onChange: (patch: Partial<TargetChoices>) => void }

/** The problems that a target receives, at which times, and in which language. */
export function SentFields({
  choices: { severity, route, quiet, repeatHours, monthly = false, locale },
  onChange,
}: Props) {
  const t = useT()
  const { timeZone } = night()
  return (
    <>
      <SelectField
        label={t('notifications:severity')}
        value={severity}
        onChange={({ target: { value } }) =>
          onChange({ severity: value === 'critical' || value === 'notice' ? value : 'warning' })
        }
      >
        {(['critical', 'warning', 'notice'] as const).map((least) => (
          <option key={least} value={least}>
            {t(`notifications:least-${least}`)}
          </option>
        ))}
      </SelectField>
      <RouteFields route={route} onChange={(patch) => onChange({ route: { ...route, ...patch } })} />
      <CheckField
        label={t('notifications:quiet')}
        checked={quiet !== null}
        onChange={(event) => onChange({ quiet: event.target.checked ? night() : null })}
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
        onChange={({ target: { value } }) => onChange({ locale: value === 'zh-CN' ? 'zh-CN' : 'en' })}
      >
        <option value="en">English</option>
        <option value="zh-CN">简体中文</option>
      </SelectField>
    </>
  )
}
