import type { GuestRow } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, WithRunStrings } from '../../ui/index.ts'
import { DailyCheckDialog } from '../guest-updates/index.ts'

/** A button that turns applications on for some of these guests. `off`: why the user may not. */
export function TurnOnApplications({ guests, off = null }: { guests: readonly GuestRow[]; off?: string | null }) {
  const t = useT()
  const cluster = useClusterId()
  const [isOpen, setOpen] = useState(false)
  async function save(chosen: readonly GuestRow[]) {
    for (const { id } of chosen)
      await api.enableApplications({ params: { cluster, vmid: id }, body: { isEnabled: true } })
    await invalidate('listApplications')
  }
  return (
    <>
      <Button size="small" off={off} onClick={() => setOpen(true)}>
        {t('applications:turnOn')}
      </Button>
      {isOpen && (
        <WithRunStrings>
          <DailyCheckDialog of="applications" guests={guests} onSave={save} onClose={() => setOpen(false)} />
        </WithRunStrings>
      )}
    </>
  )
}
