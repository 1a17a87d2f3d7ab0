import type { GuestRow, GuestUpdateSettings } from '@steward/contracts'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId, useGuestApplications, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, SelectField, SwitchField } from '../../ui/index.ts'
import { useDailyCheck } from './use-daily-check.ts'

function Explained({ label, why }: { label: string; why: string }) {
  return (
    <>
      {label} <span className="block max-w-[64ch] text-xs text-ink-3">{why}</span>
    </>
  )
}

type Props = { guest: GuestRow; settings: GuestUpdateSettings; mayConfigure: boolean; canSnapshot: boolean }

/** The update settings of one guest. Each takes effect at once. */
export function SettingFields({ guest, settings, mayConfigure, canSnapshot }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const daily = useDailyCheck()
  const applications = useGuestApplications(guest)
  const { vmid, node } = guest
  const storages = useStorages().rows.filter((row) => row.node === node && row.content.includes('backup'))
  const submit = useSubmit(async (next: GuestUpdateSettings | null) => {
    if (!next && !applications.status?.isEnabled) await daily.remove(vmid)
    await api.saveGuestUpdateSettings({ params: { cluster }, body: { guests: [{ vmid, settings: next }] } })
    await invalidate('readGuestUpdates')
  })
  const toggle = (name: 'rollBack' | 'reboot' | 'isCritical') => ({
    checked: settings[name],
    disabled: !mayConfigure,
    onChange: () => submit.run({ ...settings, [name]: !settings[name] }),
  })
  const names = new Set([...storages.map(({ storage }) => storage), settings.backupStorage ?? ''])
  return (
    <div className="grid justify-items-start gap-2">
      {guest.runsSteward ? (
        <p className="text-sm text-ink-2">{t('guestUpdates:ownGuest')}</p>
      ) : (
        <div>
          {canSnapshot && (
            <SwitchField
              label={<Explained label={t('guestUpdates:rollBack')} why={t('guestUpdates:rollBackWhy')} />}
              {...toggle('rollBack')}
            />
          )}
          <SwitchField label={t('guestUpdates:reboot')} {...toggle('reboot')} />
          <SwitchField
            label={<Explained label={t('guestUpdates:isCritical')} why={t('guestUpdates:isCriticalWhy')} />}
            {...toggle('isCritical')}
          />
        </div>
      )}
      {!canSnapshot && (
        <SelectField
          label={t('guestUpdates:backupStorage')}
          hint={t('guestUpdates:backupStorageWhy')}
          value={settings.backupStorage ?? ''}
          disabled={!mayConfigure}
          onChange={({ target }) => submit.run({ ...settings, backupStorage: target.value || null })}
        >
          <option value="">{t('guestUpdates:backupStorageAuto')}</option>
          {[...names].filter(Boolean).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </SelectField>
      )}
      <FormError error={submit.error} />
      {mayConfigure && (
        <Button
          size="small"
          busy={submit.busy || daily.isLoading || applications.isLoading}
          onClick={() => submit.run(null)}
        >
          {t('guestUpdates:turnOff')}
        </Button>
      )}
    </div>
  )
}
