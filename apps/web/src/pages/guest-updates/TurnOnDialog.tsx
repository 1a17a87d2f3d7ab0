import type { GuestRow } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { CheckField, sanitizeInlineName } from '../../ui/index.ts'
import { DailyCheckDialog } from './DailyCheckDialog.tsx'
import type { GuestLine } from './groups.ts'

/** Turns package updates on for guests. */
export function TurnOnDialog({ lines, onClose }: { lines: readonly GuestLine[]; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const [reboot, setReboot] = useState(true)
  const critical = new Set(lines.flatMap(({ vmid, looksCritical }) => (looksCritical ? vmid : [])))
  async function save(chosen: readonly GuestRow[]) {
    const guests = chosen.map(({ vmid }) => ({
      vmid,
      // Whether a guest may lose data unasked is chosen for each one, on its own tab.
      settings: { rollBack: false, reboot, isCritical: critical.has(vmid), backupStorage: null },
    }))
    await api.saveGuestUpdateSettings({ params: { cluster }, body: { guests } })
    // Otherwise the page behind the dialog would still say that updates are off.
    await invalidate('readGuestUpdates', 'listGuestUpdates')
  }
  function renderOptions(chosen: readonly GuestRow[]) {
    const names = chosen.flatMap(({ vmid, id, name }) => (critical.has(vmid) ? sanitizeInlineName(name ?? id, 40) : []))
    return (
      <>
        <CheckField
          label={t('guestUpdates:reboot')}
          checked={reboot}
          onChange={({ target }) => setReboot(target.checked)}
        />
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
