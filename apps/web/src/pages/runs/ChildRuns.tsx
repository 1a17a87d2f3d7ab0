import type { RunReply, RunRow } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { isRunFinished, needsUser, runGroupOf } from '../../runs/index.ts'
import { Button, MeterWithPercent, UntrustedText, FoldedSection } from '../../ui/index.ts'
import { RunList } from './RunList.tsx'

const maxShown = 40

/** The sort order of child runs: those that need a user, then failed ones, then running ones, then the rest. */
const weightOf = (run: RunRow): number => {
  const pile = runGroupOf(run)
  if (pile === 'needsYou') return 0
  if (pile === 'finished') return run.state === 'succeeded' ? 4 : 1
  return pile === 'underWay' ? 2 : 3
}

/** The child runs of a bulk run: their progress, the failures, and those not yet started. */
export function ChildRuns({ run }: { run: RunReply }) {
  const t = useT()
  const [all, setAll] = useState(false)
  const { total, ended, failed } = run.children ?? { total: 0, ended: 0, failed: 0 }
  const isDone = run.state === 'succeeded'
  // New guests have their own table above.
  const isFolded = !isDone && isRunFinished(run) && !run.runs.some(needsUser) && run.result.created.length > 0
  const waiting = total - run.runs.length
  const sorted = run.runs.toSorted((a, b) => weightOf(a) - weightOf(b) || a.id - b.id)
  const shown = all ? sorted : sorted.slice(0, maxShown)
  return (
    <FoldedSection
      label={t('run:children')}
      small={isDone ? t('run:headMany', { done: total, total }) : perNodeOf(run.input, t)}
      open={!isFolded}
    >
      <div className="grid content-start gap-4">
        {!isRunFinished(run) && (
          <div className="max-w-96 text-sm">
            <MeterWithPercent fraction={total === 0 ? 0 : ended / total} label={t('run:percent')} />
          </div>
        )}
        <p className="text-sm">
          {run.state === 'partly'
            ? t('run:headMany', { done: run.runs.filter(({ state }) => state === 'succeeded').length, total })
            : t('run:childrenDone', { done: ended, total })}
          {failed > 0 && <b className="font-medium"> · {t('run:childrenFailed', { count: failed })}</b>}
          {waiting > 0 && (
            <span className="text-ink-2">
              {' · '}
              {t(waitingText(run), { count: waiting })}
            </span>
          )}
        </p>
        <DecideAll stuck={run.runs.filter(({ state }) => state === 'needs-attention')} />
        <RunList runs={shown} />
        {shown.length < sorted.length && (
          <Button onClick={() => setAll(true)}>{t('run:showAll', { count: sorted.length })}</Button>
        )}
      </div>
    </FoldedSection>
  )
}

const waitingText = (run: RunReply) =>
  !isRunFinished(run) ? 'run:childrenWaiting' : run.cancelling ? 'run:childrenLeft' : 'run:childrenNot'

/** Retries or undoes all stuck child runs together. A single one is handled on its own page. */
function DecideAll({ stuck }: { stuck: readonly RunRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const submit = useSubmit(async (what: 'retry' | 'undo') => {
    try {
      // Sequentially: the first refusal is shown, and the remaining runs are left as they are.
      for (const { id } of stuck) await api.decideRun({ params: { cluster, run: String(id) }, body: { what } })
    } finally {
      await invalidate('readRun', 'listRuns')
    }
  })
  const count = stuck.length
  const made = stuck.flatMap(({ told, subject }) =>
    told?.key === 'engine.cancelled-made'
      ? [`${told.params?.['name']}${subject.kind === 'guest' ? ` (${subject.id})` : ''}`]
      : [],
  )
  const isHalfMade = count > 0 && made.length === count
  if (count < 2 && !isHalfMade) return null
  return (
    <div className="grid gap-2">
      <div className="flex flex-wrap items-center gap-2">
        <Button icon="restart" busy={submit.busy} onClick={() => submit.run('retry')}>
          {t(isHalfMade ? 'run:finishAll' : 'run:retryAll', { count })}
        </Button>
        <Button busy={submit.busy} onClick={() => submit.run('undo')}>
          {t(isHalfMade ? 'run:removeAll' : 'run:undoAll', { count })}
        </Button>
        <FormError error={submit.error} />
      </div>
      {isHalfMade && (
        <p className="text-xs text-ink-3">
          <UntrustedText text={t('run:removeAllWhy', { names: made.join(', ') })} max={2000} />
        </p>
      )}
    </div>
  )
}

/** Wizards have an order of their own. */
const perNodeOf = (input: unknown, t: T) =>
  typeof input === 'object' && input !== null && 'perNode' in input
    ? t(Number(input.perNode) === 1 ? 'run:childrenSingly' : 'run:childrenSmall', { perNode: Number(input.perNode) })
    : undefined
