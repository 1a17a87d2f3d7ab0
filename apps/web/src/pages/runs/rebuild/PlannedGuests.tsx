import type { RebuildGuest } from '@steward/contracts'
import { useNow } from '../../../api/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { CheckField, Disclosure, sanitizeInlineName, SelectField } from '../../../ui/index.ts'
import { toggled, type ChoiceProps } from './choices.ts'
import { backupText, dataText, returns } from './guest-texts.ts'
import { GuestRows } from './GuestRows.tsx'

export function PlannedGuests({ guests, ...props }: ChoiceProps & { guests: readonly RebuildGuest[] }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { choices, onChange } = props
  const cellsOf = (guest: RebuildGuest) => ({
    data: (
      <>
        {dataText(guest, now, t, locale)}
        {guest.backups.length > 0 && <BackupChoice guest={guest} {...props} />}
      </>
    ),
    state:
      returns(guest) && t(`rebuild:${guest.starts ? (guest.hasUnseenDisks ? 'startsIfFound' : 'starts') : 'staysOff'}`),
    action: guest.way !== 'elsewhere' && (
      <CheckField
        label={
          <>
            {t('rebuild:skip')} <span className="sr-only">{sanitizeInlineName(guest.name)}</span>
          </>
        }
        checked={choices.skip?.includes(guest.formerVmid) ?? false}
        onChange={({ target }) => onChange({ skip: toggled(choices.skip, guest.formerVmid, target.checked) })}
      />
    ),
  })
  return <GuestRows guests={guests} stateLabel={t('rebuild:columnAfter')} cellsOf={cellsOf} />
}

function BackupChoice({
  guest: { name, backups },
  choices: { archives = [] },
  onChange,
}: ChoiceProps & { guest: RebuildGuest }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const chosen = backups.find(({ volid }) => archives.includes(volid))?.volid ?? ''
  return (
    <div className="text-ink-3">
      <Disclosure summary={t('rebuild:otherBackup')}>
        <SelectField
          label={t('rebuild:backupFor', { name: sanitizeInlineName(name) })}
          value={chosen}
          onChange={({ target: { value } }) =>
            onChange({ archives: toggled(toggled(archives, chosen, false), value, value !== '') })
          }
        >
          <option value="">{t('rebuild:newestBackup')}</option>
          {backups.map(({ volid, takenAt }) => (
            <option key={volid} value={volid}>
              {backupText(takenAt, now, t, locale)} · {volid.split(':')[0]}
            </option>
          ))}
        </SelectField>
      </Disclosure>
    </div>
  )
}
