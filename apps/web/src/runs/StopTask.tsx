import type { RunRequest } from '@steward/contracts'
import { useState } from 'react'
import { useIsClusterAdmin, useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { Button, WithRunStrings } from '../ui/index.ts'
import { LazyPlanDialog } from './plan/LazyPlanDialog.tsx'
import { useInlineRun } from './use-inline-run.ts'
import { useOfferedRunbooks } from './use-runs.ts'

/** `guest`: the task's guest, whose own run knows what stopping leaves behind. */
type Props = { task: { upid: string; user: string }; guest: string | null }

/** Stops a running task. PVE allows it to the task's owner and to users who may change the node. */
export function StopTask(props: Props) {
  const own = useSession()?.session?.user === props.task.user.split('!')[0]
  const administers = useIsClusterAdmin(useClusterId())
  const offered = useOfferedRunbooks()
  const runbook = props.guest === null ? 'node-end-task' : 'guest-end-task'
  if (!(own || administers) || !offered.has(runbook)) return null
  return (
    <WithRunStrings>
      <Stop {...props} />
    </WithRunStrings>
  )
}

function Stop({ task: { upid }, guest }: Props) {
  const t = useT()
  const [isRequested, setIsRequested] = useState(false)
  // A run that then needs a decision opens its page by itself.
  const here = useInlineRun()
  const runRequest: RunRequest =
    guest === null
      ? { runbook: 'node-end-task', input: { upid } }
      : { runbook: 'guest-end-task', input: { vmid: Number(guest), upid } }
  return (
    <>
      <Button size="small" icon="stop" busy={here.run?.state === 'running'} onClick={() => setIsRequested(true)}>
        {t('actions:stop')}
      </Button>
      {isRequested && (
        <LazyPlanDialog
          runRequest={runRequest}
          title={t('actions:stop')}
          onClose={() => setIsRequested(false)}
          onStarted={(id) => {
            setIsRequested(false)
            here.follow(id)
          }}
        />
      )}
    </>
  )
}
