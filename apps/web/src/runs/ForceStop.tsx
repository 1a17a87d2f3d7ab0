import { useNow, useSession } from '../api/index.ts'
import { useClusterId, useOverdueShutdown } from '../cluster/index.ts'
import { formatDuration } from '../format/index.ts'
import { useSpeech, useT } from '../messages/index.ts'
import { Button, RunTexts, State } from '../ui/index.ts'
import { confirmRun } from './run-host-state.ts'
import { useOffered } from './use-runs.ts'

/** Offers to force a stop on the page of a hanging shutdown task. Hidden while the guest may still shut down. */
export function ForceStop({ guest }: { guest: string }) {
  const t = useT()
  const cluster = useClusterId()
  const task = useOverdueShutdown(guest)
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const offered = useOffered()
  if (!task || !signedIn || !offered.has('guest-rescue')) return null
  const runRequest = { runbook: 'guest-rescue', input: { vmid: Number(guest), after: 'off' } } as const
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 py-4">
      <Button variant="primary" icon="stop" onClick={() => confirmRun(cluster, runRequest, t('actions:rescue'))}>
        {t('actions:rescue')}
      </Button>
      <RunTexts>
        <Since time={task.startedAt} />
      </RunTexts>
    </div>
  )
}

function Since({ time }: { time: number }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  return (
    <State mark="warn" tone="warn" wrap>
      {t('run:hanging', { time: formatDuration(now - time, locale, true) })}
    </State>
  )
}
