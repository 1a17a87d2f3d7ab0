import type { RunRequest } from '@steward/contracts'
import { useState } from 'react'
import { useAdministers, useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { Button, RunTexts } from '../ui/index.ts'
import { AskedPlan } from './plan/AskedPlan.tsx'
import { useRunHere } from './use-run-here.ts'
import { useOffered } from './use-runs.ts'

/** `guest`: the task's guest, whose own run knows what stopping leaves behind. */
type Props = { task: { upid: string; user: string }; guest: string | null }

/** Stops a running task. PVE allows it to the task's owner and to users who may change the node. */
export function StopTask(props: Props) {
  const own = useSession()?.session?.user === props.task.user.split('!')[0]
  const administers = useAdministers(useClusterId())
  const offered = useOffered()
  const runbook = props.guest === null ? 'node-end-task' : 'guest-end-task'
  if (!(own || administers) || !offered.has(runbook)) return null
  return (
    <RunTexts>
      <Stop {...props} />
    </RunTexts>
  )
}

function Stop({ task: { upid }, guest }: Props) {
  const t = useT()
  const [asked, setAsked] = useState(false)
  // A run that then needs a decision opens its page by itself.
  const here = useRunHere()
  const runRequest: RunRequest =
    guest === null
      ? { runbook: 'node-end-task', input: { upid } }
      : { runbook: 'guest-end-task', input: { vmid: Number(guest), upid } }
  return (
    <>
      <Button size="small" icon="stop" busy={here.run?.state === 'running'} onClick={() => setAsked(true)}>
        {t('actions:stop')}
      </Button>
      {asked && (
        <AskedPlan
          runRequest={runRequest}
          title={t('actions:stop')}
          onClose={() => setAsked(false)}
          onStarted={(id) => {
            setAsked(false)
            here.follow(id)
          }}
        />
      )}
    </>
  )
}
