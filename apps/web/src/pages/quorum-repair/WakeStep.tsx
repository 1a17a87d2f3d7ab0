import type { RunRow } from '@steward/contracts'
import { useState } from 'react'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { LazyPlanDialog, type RunRequest, translateRunMessage, useOfferedRunbooks, useRuns } from '../../runs/index.ts'
import { Button, sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { joinNames } from './join-names.ts'
import { RepairStep } from './RepairStep.tsx'

/** `isPassed`: the user has gone on to the next step. */
type Props = { nodes: readonly string[]; wakes: readonly RunRow[]; isPassed: boolean; note: string }

/** The harmless way: switch the missing nodes on. */
export function WakeStep({ nodes, wakes, isPassed, note }: Props) {
  const t = useT()
  const [request, setRequest] = useState<RunRequest | null>(null)
  const isOffered = useOfferedRunbooks().has('node-wake')
  // Its child runs only appear once each node has been asked again, which takes seconds.
  const isStarting =
    useRuns().rows.some(({ runbook, state }) => runbook === 'cluster-wake' && state === 'running') &&
    wakes.length < nodes.length
  const names = joinNames(t, nodes)
  const [first] = wakes
  // Without a MAC address, nothing was sent, and no answer is to be expected.
  const failure = wakes.find(({ state }) => state === 'failed')?.told
  const title = t(first ? 'quorum:wakeTried' : 'quorum:wakeStep', { names })
  if (isPassed)
    return first ? (
      <RepairStep
        number={1}
        state="done"
        title={title}
        note={
          failure ? translateRunMessage(t, failure) : t('quorum:wakeNoAnswer', { time: formatClock(first.startedAt) })
        }
      />
    ) : (
      <RepairStep number={1} state="wait" title={t('quorum:wakeSkipped', { names })} />
    )
  const asleep = nodes.filter((node) => !wakes.some(({ subject, state }) => subject.id === node && state === 'running'))
  const label = t('quorum:wake', { names: joinNames(t, asleep) })
  return (
    <RepairStep number={1} state="now" title={title} note={note}>
      {wakes.map(({ id, subject, state, told, startedAt }) => (
        <div key={id} role="status">
          <StatusLabel mark={state === 'running' ? 'busy' : 'warn'} wrap>
            {told
              ? t('run:offWhy', { what: sanitizeInlineName(subject.id), reason: translateRunMessage(t, told) })
              : t('quorum:wakeWaiting', { node: sanitizeInlineName(subject.id), time: formatClock(startedAt) })}
          </StatusLabel>
        </div>
      ))}
      {isOffered && asleep.length > 0 && (
        <div className="max-sm:grid">
          <Button
            wrap
            busy={isStarting}
            variant={first ? 'plain' : 'primary'}
            onClick={() => setRequest(wakeRequest(asleep))}
          >
            {label}
          </Button>
        </div>
      )}
      {request && (
        <LazyPlanDialog
          runRequest={request}
          title={label}
          onClose={() => setRequest(null)}
          onStarted={() => setRequest(null)}
        />
      )}
    </RepairStep>
  )
}

const wakeRequest = ([node = '', ...others]: readonly string[]): RunRequest =>
  others.length === 0
    ? { runbook: 'node-wake', input: { node } }
    : { runbook: 'cluster-wake', input: { nodes: [node, ...others] } }
