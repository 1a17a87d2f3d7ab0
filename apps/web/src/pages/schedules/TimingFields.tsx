import type { ReactNode } from 'react'
import { useLocale } from '../../messages/index.ts'
import { CheckField, SelectField, TextField } from '../../ui/index.ts'
import { type Draft, timingOf, toggled } from './draft.ts'
import { hourIntervals, lastMonthDay, repeats, type Timing, toCron, weekdayName, weekdays } from './timing.ts'

type Props = { draft: Draft; onChange: (change: Partial<Draft>) => void; children: ReactNode }

const monthDays = Array.from({ length: lastMonthDay }, (_, index) => index + 1)
const optionsOf = (values: readonly (string | number)[]) => values.map((value) => <option key={value}>{value}</option>)

export function TimingFields({ draft, onChange, children }: Props) {
  const { t, locale } = useLocale()
  const timing = timingOf(draft)
  const { repeat, days } = timing
  const change = (values: Partial<Timing>) => onChange({ timing: { ...timing, ...values } })
  const zones = [...new Set([draft.timeZone, 'UTC', ...Intl.supportedValuesOf('timeZone')])].toSorted()
  return (
    <div className="grid grid-cols-2 gap-3 max-sm:grid-cols-1">
      <SelectField
        label={t('schedules:repeat')}
        value={repeat}
        onChange={({ target }) =>
          change({ repeat: repeats.find((option) => option === target.value) ?? repeat, cron: toCron(timing) ?? '' })
        }
      >
        {repeats.map((option) => (
          <option key={option} value={option}>
            {t(`schedules:repeat-${option}`)}
          </option>
        ))}
      </SelectField>
      {repeat === 'cron' ? (
        <TextField
          mono
          label={t('schedules:cron')}
          hint={t('schedules:cronWhy')}
          value={timing.cron}
          onChange={({ target }) => change({ cron: target.value })}
        />
      ) : repeat === 'hourly' ? (
        <SelectField
          label={t('schedules:hours')}
          value={timing.hours}
          onChange={({ target }) => change({ hours: Number(target.value) })}
        >
          {optionsOf(hourIntervals)}
        </SelectField>
      ) : (
        <TextField
          type="time"
          label={t('schedules:time')}
          value={timing.time}
          onChange={({ target }) => change({ time: target.value })}
        />
      )}
      {repeat === 'weekly' && (
        <fieldset className="col-span-full flex flex-wrap gap-x-4">
          <legend className="text-sm font-medium">{t('schedules:weekdays')}</legend>
          {weekdays.map((day) => (
            <CheckField
              key={day}
              label={weekdayName(day, locale)}
              checked={days.includes(day)}
              onChange={() => change({ days: toggled(days, day) })}
            />
          ))}
        </fieldset>
      )}
      {repeat === 'monthly' && (
        <SelectField
          label={t('schedules:monthDay')}
          value={timing.monthDay}
          onChange={({ target }) => change({ monthDay: Number(target.value) })}
        >
          {optionsOf(monthDays)}
        </SelectField>
      )}
      {children}
      <SelectField
        label={t('schedules:timeZone')}
        value={draft.timeZone}
        onChange={({ target }) => onChange({ timeZone: target.value })}
      >
        {optionsOf(zones)}
      </SelectField>
    </div>
  )
}
