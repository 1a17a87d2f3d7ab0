import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { confirmRun, translateRunMessage, useOfferedRunbooks } from '../../../runs/index.ts'
import { Button, Notice, sanitizeInlineName } from '../../../ui/index.ts'

/** An undo writes the old settings, but a running guest may keep the new ones until it is rebooted. */
export function PendingNotice({ guest: { node, kind, vmid, id, name } }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const mayReboot = useOfferedRunbooks().has('guest-power')
  const { data } = useQuery({ ...pveQuery(cluster, 'guestPending', { node, kind, vmid }), staleTime: 0 })
  const keys = (data?.data ?? []).flatMap((row) => (row.pending !== undefined || row.delete ? row.key : []))
  if (keys.length === 0) return null
  const title = translateRunMessage(t, { key: 'power.title-reboot', params: { name: name ?? id } })
  return (
    <div className="pb-5">
      <Notice tone="warn">
        <p>{t('run:stillPending', { keys: sanitizeInlineName(keys.join(t('comma')), 200) })}</p>
        {mayReboot && (
          <div className="pt-2">
            <Button
              onClick={() => confirmRun(cluster, { runbook: 'guest-power', input: { vmid, action: 'reboot' } }, title)}
            >
              {title}
            </Button>
          </div>
        )}
      </Notice>
    </div>
  )
}
