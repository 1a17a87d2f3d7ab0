import type { GuestRow } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { CheckField, sanitizeInlineName } from '../../ui/index.ts'
import { DailyCheckDialog } from './DailyCheckDialog.tsx'
import type { GuestLine } from './groups.ts'
import { RollbackLabel } from './SettingFields.tsx'

/** Turns package updates on for guests. */
export function TurnOnDialog({ lines, onClose }: { lines: readonly GuestLine[]; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const [options, setOptions] = useState({ rollBack: true, reboot: true })
  const critical = new Set(lines.flatMap(({ vmid, looksCritical }) => (looksCritical ? vmid : [])))
  async function save(chosen: readonly GuestRow[]) {
    const guests = chosen.map(({ vmid }) => ({
      vmid,
      settings: { ...options, isCritical: critical.has(vmid), backupStorage: null },
    }))
    await api.saveGuestUpdateSettings({ params: { cluster }, body: { guests } })
    // Otherwise the page behind the dialog would still say that updates are off.
    await invalidate('readGuestUpdates', 'listGuestUpdates')
  }
  function renderOptions(chosen: readonly GuestRow[]) {
    const names = chosen.flatMap(({ vmid, id, name }) => (critical.has(vmid) ? sanitizeInlineName(name ?? id, 40) : []))
    return (
      <>
        <div>
          <CheckField
            label={<RollbackLabel />}
            checked={options.rollBack}
            onChange={({ target }) => setOptions({ ...options, rollBack: target.checked })}
          />
          <CheckField
            label={t('guestUpdates:reboot')}
            checked={options.reboot}
            onChange={({ target }) => setOptions({ ...options, reboot: target.checked })}
          />
        </div>
        {names.length > 0 && (
          <p className="text-sm text-ink-2">{t('guestUpdates:looksCritical', { names: names.join(t('comma')) })}</p>
        )}
      </>
    )
  }
  return (
    <DailyCheckDialog
      of="guestUpdates"
      guests={lines.map(({ guest }) => guest)}
      onSave={save}
      onClose={onClose}
      renderOptions={renderOptions}
    />
  )
}
