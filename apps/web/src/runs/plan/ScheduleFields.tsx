import { scheduleLimits } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { fromDateField, browserTimeZone, toDateField } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { TextField } from '../../ui/index.ts'
import type { ScheduleTimes } from './check-times.ts'

/** The start time of a run, in the user's time zone. */
export function ScheduleFields({
  times,
  onChange,
}: {
  times: ScheduleTimes
  onChange: (times: ScheduleTimes) => void
}) {
  const t = useT()
  const now = useNow()
  return (
    <fieldset className="grid gap-3">
      <legend className="sr-only">{t('run:later')}</legend>
      <div className="grid grid-cols-2 gap-3 max-sm:grid-cols-1">
        <TextField
          label={t('run:laterFrom')}
          hint={t('run:laterFromWhy', { zone: browserTimeZone() })}
          type="datetime-local"
          min={toDateField(now)}
          max={toDateField(now + scheduleLimits.farthestSec)}
          value={toDateField(times.from)}
          onChange={({ target }) => onChange({ ...times, from: fromDateField(target.value) })}
        />
        <TextField
          label={t('run:laterUntil')}
          hint={t('run:laterUntilWhy')}
          type="datetime-local"
          min={toDateField(times.from)}
          max={toDateField((times.from ?? now + scheduleLimits.farthestSec) + scheduleLimits.longestWindowSec)}
          value={toDateField(times.until)}
          onChange={({ target }) => onChange({ ...times, until: fromDateField(target.value) })}
        />
      </div>
      <p className="text-sm text-ink-2">{t('run:laterWhy')}</p>
    </fieldset>
  )
}
