import type { RunReply, RunRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { api, apiQuery, invalidate, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { formatClock } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { isRunFinished, runLabel, translateRunMessage } from '../../runs/index.ts'
import { Button, Notice, sanitizeInlineName, Section, StatusLabel } from '../../ui/index.ts'
import { ManualStep, useManualStep } from '../manual-step/index.ts'
import { ConfirmNodesOff } from './ConfirmNodesOff.tsx'
import { joinNames } from './join-names.ts'
import { RepairStep } from './RepairStep.tsx'
import { WakeStep } from './WakeStep.tsx'

type Props = {
  online: readonly string[]
  offline: readonly string[]
  wakes: readonly RunRow[]
  wakeNote: string
  lowering: RunRow | null
  /** What to do once the cluster has quorum. */
  children: ReactNode
}

/** A fallback in case the live stream is lost. */
const pollMs = 10_000

/** From a cluster without quorum to one that accepts changes, without leaving the page. */
export function RepairSteps({ online, offline, wakes, wakeNote, lowering, children }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const [isConfirming, setConfirming] = useState(false)
  const { data: run } = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: String(lowering?.id) } }),
    enabled: lowering !== null,
    refetchInterval: lowering !== null && !isRunFinished(lowering) && pollMs,
  })
  const { manual, onRunning } = useManualStep(run)
  const isDone = lowering?.state === 'succeeded' && !manual
  const started = lowering?.state === 'failed' || lowering?.state === 'needs-attention' ? null : lowering
  const current = isDone ? 4 : started ? 3 : isConfirming ? 2 : 1
  const stateOf = (number: number) => (number < current ? 'done' : number === current ? 'now' : 'wait')
  const act = run?.steps[0]?.act
  const node = act?.kind === 'shell' ? act.node : (online[0] ?? '')
  const here = { names: joinNames(t, online), count: online.length }
  const gone = { names: joinNames(t, offline), count: offline.length }
  return (
    <Section
      bare
      label={current === 1 ? t('quorum:todo') : t('quorum:alone', here)}
      small={isDone ? t('quorum:stepDone') : t('run:stepOf', { step: current, total: 4 })}
      action={run?.may.cancel ? <CancelRepair run={run} /> : undefined}
    >
      <ol className="pt-2.5 max-sm:pt-1">
        <WakeStep nodes={offline} wakes={wakes} note={wakeNote} isPassed={current > 1} />
        <RepairStep
          number={2}
          state={stateOf(2)}
          title={t(started ? 'quorum:offConfirmed' : isConfirming ? 'quorum:offConfirm' : 'quorum:offStep', gone)}
          note={
            started
              ? t('quorum:offConfirmedBy', {
                  time: formatClock(started.startedAt),
                  user: sanitizeInlineName(started.user),
                })
              : t('quorum:offWhy')
          }
        >
          {lowering && !started && (
            <Notice tone="warn">
              <RunState run={lowering} />
            </Notice>
          )}
          {current === 1 && (
            <div className="max-sm:grid">
              <Button wrap onClick={() => setConfirming(true)}>
                {t('quorum:alone', here)}
              </Button>
            </div>
          )}
          {current === 2 && wakes.some(({ state }) => state === 'running') && (
            <Notice tone="warn">{t('quorum:mayBoot')}</Notice>
          )}
          {current === 2 && <ConfirmNodesOff node={online[0] ?? ''} onClose={() => setConfirming(false)} />}
        </RepairStep>
        <RepairStep
          number={3}
          state={stateOf(3)}
          title={t(manual ? 'quorum:commandNow' : isDone ? 'quorum:commandDone' : 'quorum:commandStep', {
            node: sanitizeInlineName(node),
          })}
        >
          {manual && <p className="text-ink-2 max-sm:hidden">{t('quorum:commandWhy', here)}</p>}
          {manual && <ManualStep manual={manual} owner={run?.user ?? ''} onRunning={onRunning} />}
          {current === 3 && started && !manual && (
            <StatusLabel mark="busy" wrap>
              <RunState run={started} />
            </StatusLabel>
          )}
        </RepairStep>
        <RepairStep
          number={4}
          state={isDone ? 'done' : 'wait'}
          title={t(isDone ? 'quorum:checkDone' : 'quorum:checkStep', here)}
          note={isDone ? t('quorum:checkedAt', { time: formatClock(lowering.endedAt ?? 0) }) : t('quorum:checkWhy')}
        >
          {isDone && children}
        </RepairStep>
      </ol>
    </Section>
  )
}

function RunState({ run }: { run: RunRow }) {
  const t = useT()
  return (
    <>
      {run.told
        ? translateRunMessage(t, run.told)
        : run.pausedFor
          ? t(`run:paused-${run.pausedFor}`)
          : t('quorum:checkingOff')}{' '}
      <Link {...paths.run(useClusterId(), run.id)} className="link">
        {runLabel(run.id)}
      </Link>
    </>
  )
}

function CancelRepair({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const cancel = useSubmit(async () => {
    await api.decideRun({ params: { cluster, run: String(run.id) }, body: { what: 'cancel' } })
    await invalidate('readRun', 'listRuns')
  })
  return (
    <>
      <button type="button" className="link-action tap relative cursor-pointer" onClick={() => cancel.run()}>
        {t('cancel')}
      </button>
      <FormError error={cancel.error} />
    </>
  )
}
