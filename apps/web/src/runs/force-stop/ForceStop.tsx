import { useNow, useSession } from '../../api/index.ts'
import { useClusterId, useOverdueShutdown } from '../../cluster/index.ts'
import { formatDuration } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { Button, WithRunStrings, StatusLabel } from '../../ui/index.ts'
import { confirmRun } from '../run-host-state.ts'
import { useOfferedRunbooks } from '../use-runs.ts'

/** Offers to force a stop on the page of a hanging shutdown task. Hidden while the guest may still shut down. */
export function ForceStop({ guest }: { guest: string }) {
  const t = useT()
  const cluster = useClusterId()
  const task = useOverdueShutdown(guest)
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const offered = useOfferedRunbooks()
  if (!task || !signedIn || !offered.has('guest-rescue')) return null
  const runRequest = { runbook: 'guest-rescue', input: { vmid: Number(guest), after: 'off' } } as const
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 py-4">
      <Button variant="primary" icon="stop" onClick={() => confirmRun(cluster, runRequest, t('actions:rescue'))}>
        {t('actions:rescue')}
      </Button>
      <WithRunStrings>
        <Since time={task.startedAt} />
      </WithRunStrings>
    </div>
  )
}

function Since({ time }: { time: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return (
    <StatusLabel mark="warn" tone="warn" wrap>
      {t('run:hanging', { time: formatDuration(now - time, locale, true) })}
    </StatusLabel>
  )
}
