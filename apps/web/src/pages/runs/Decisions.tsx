import { type CancelOutcome, type RunReply, traitsOf } from '@steward/contracts'
import { parseUpid } from '@steward/pve-format'
import { api, invalidate, useNow, useSession, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT, type T } from '../../messages/index.ts'
import { hasChangedNothing, translateRunMessage } from '../../runs/index.ts'
import { Button, Notice, Section } from '../../ui/index.ts'
import { UndoConflicts } from './UndoConflicts.tsx'
import { runParts } from './parts/run-parts.tsx'

type What =
  | 'confirm'
  | 'cancel'
  | 'retry'
  | 'undo'
  | 'undo-anyway'
  | 'give-up'
  | 'take-over'
  | 'start-now'
  | 'keep-time'

export function useRunDecision(run: RunReply) {
  const cluster = useClusterId()
  const submit = useSubmit(async (what: What) => {
    try {
      await api.decideRun({ params: { cluster, run: String(run.id) }, body: { what } })
    } finally {
      // Refetch even if the decision came too late, so that the page shows the current state.
      await invalidate('readRun', 'listRuns')
    }
  })
  return submit
}

/** Stopping the run is possible at any time, so it is offered at the header of the page. */
export function RunHeaderActions({ run, cancelNote }: { run: RunReply; cancelNote?: string }) {
  const t = useT()
  const submit = useRunDecision(run)
  const works = run.state === 'running'
  const isAhead = run.planned !== null
  // Once it has ended, there is nothing left to be cancelled.
  const cancels = run.cancelling && (works || run.state === 'paused')
  if (!run.may.cancel && !cancels) return null
  if (run.undoing && run.pausedFor !== 'person') return null
  const keepLabel = traitsOf(run.runbook).endsAccess ? 'run:permissionKeep' : 'run:savePointKeep'
  const ownNote = runParts[run.runbook]?.cancelNote?.(t)
  const leads = t(run.children ? 'run:leadCancellingMany' : 'run:leadCancelling')
  return (
    <div className="flex flex-wrap content-start gap-2 sm:justify-end">
      {run.may.startNow && (
        <Button variant="primary" busy={submit.busy} onClick={() => submit.run('start-now')}>
          {t('run:startNow')}
        </Button>
      )}
      <Button busy={submit.busy} off={cancels ? leads : null} onClick={() => submit.run('cancel')}>
        {t(
          isAhead && run.follows !== undefined
            ? keepLabel
            : run.children && !isAhead
              ? 'run:cancelMany'
              : !works
                ? 'run:cancelNow'
                : run.cancels?.ends
                  ? 'run:cancelAtOnce'
                  : 'run:cancel',
        )}
      </Button>
      {run.cancels && !cancels && (
        <p className="w-full text-xs whitespace-pre-line text-ink-3">
          {(!isAhead && cancelNote) || whatCancels(run.cancels, run, t)}
          {ownNote && `\n${ownNote}`}
        </p>
      )}
      {run.children && !isAhead && !cancels && <p className="w-full text-xs text-ink-3">{leads}</p>}
      <FormError error={submit.error} />
    </div>
  )
}

/** Only a backup or a migration shuts its guest down. */
function runningTaskOf({ steps }: RunReply) {
  const types = steps.flatMap(({ state, upid }) => (state === 'doing' && upid ? (parseUpid(upid)?.type ?? []) : []))
  if (types.includes('download')) return 'download'
  return types.some((type) => type === 'qmmove' || type === 'move_volume') ? 'copy' : 'task'
}

/** Describes what cancelling would do: what stops at once, and what happens to what the run has created. */
const whatCancels = ({ ends, made, says }: CancelOutcome, run: RunReply, t: T): string =>
  [
    ...(ends ? [t(`run:cancelEnds-${ends === 'task' ? runningTaskOf(run) : ends}`)] : []),
    says ? t(`run:cancelThen-${made}`, { how: translateRunMessage(t, says) }) : t('run:cancelThen-keeps'),
  ].join('\n')

/** The choices for a run that has stopped and waits for a decision. */
export function RunDecisionPanel({ run }: { run: RunReply }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const submit = useRunDecision(run)
  const user = useSession()?.session?.user
  const { retry, undo, giveUp, takeOver, keepTime, startNow } = run.may
  if (run.changedSince.length > 0) return <UndoAnyway run={run} />
  if (!retry && !undo && !giveUp && !takeOver) return null
  // The object of the plan was replaced or edited, so another attempt would fail as well.
  const isOther = ['engine.other-guest', 'engine.guest-replaced', 'engine.edited-since'].includes(
    run.problem?.key ?? '',
  )
  const isScheduled = run.planned !== null && (run.planned.until ?? 0) > now
  // A retry completes the original change, which after a failed undo means keeping it.
  const hasFailedUndo = run.steps.some(({ state }) => state === 'undo-failed')
  const safe = !undo && (run.planned !== null || (hasChangedNothing(run.steps) && run.children === null))
  return (
    <Section heavy label={t('run:decide')} small={t('run:decideSmall')}>
      <div className="grid content-start gap-4">
        {hasFailedUndo && <Notice tone="warn">{t('run:undoStopped')}</Notice>}
        {takeOver && user !== run.user && (
          <p className="text-sm text-ink-2">{t('run:onlyOwner', { user: run.user })}</p>
        )}
        <div className="flex flex-wrap items-center gap-2">
          {retry && (
            <Button
              variant={isOther ? 'plain' : 'primary'}
              icon="restart"
              busy={submit.busy}
              onClick={() => submit.run('retry')}
            >
              {t(hasFailedUndo ? 'run:keepChange' : 'run:retry')}
            </Button>
          )}
          {keepTime && run.planned && isScheduled && (
            <Button variant="primary" busy={submit.busy} onClick={() => submit.run('keep-time')}>
              {t('run:keepTime', { time: formatDateTime(Math.max(run.planned.from, now), locale) })}
            </Button>
          )}
          {startNow && run.state === 'needs-attention' && (
            <Button
              variant={isScheduled ? 'plain' : 'primary'}
              busy={submit.busy}
              onClick={() => submit.run('start-now')}
            >
              {t('run:startNow')}
            </Button>
          )}
          {takeOver && (
            <Button variant="primary" icon="user" busy={submit.busy} onClick={() => submit.run('take-over')}>
              {t('run:takeOver')}
            </Button>
          )}
          {undo && (
            <Button busy={submit.busy} onClick={() => submit.run('undo')}>
              {t('run:undo')}
            </Button>
          )}
          {giveUp && (
            <Button variant={isOther ? 'primary' : 'quiet'} busy={submit.busy} onClick={() => submit.run('give-up')}>
              {t('run:giveUp')}
            </Button>
          )}
        </div>
        <FormError error={submit.error} />
        {takeOver && <p className="text-xs text-ink-3">{t('run:takeOverWhy')}</p>}
        {undo && <p className="text-xs text-ink-3">{t('run:undoWhy')}</p>}
        {giveUp && <Notice tone="warn">{t(safe ? 'run:giveUpSafe' : 'run:giveUpNot')}</Notice>}
      </div>
    </Section>
  )
}

/** An undo has stopped because it would write over what was set since. */
function UndoAnyway({ run }: { run: RunReply }) {
  const t = useT()
  const submit = useRunDecision(run)
  const { undoAnyway, giveUp } = run.may
  return (
    <Section label={t('run:since')} small={t('run:sinceSmall')} heavy>
      <div className="grid content-start gap-4">
        <UndoConflicts run={run} />
        <div className="flex flex-wrap items-center gap-2">
          {giveUp && (
            <Button variant="primary" busy={submit.busy} onClick={() => submit.run('give-up')}>
              {t('run:sinceLeave')}
            </Button>
          )}
          {undoAnyway && (
            <Button busy={submit.busy} onClick={() => submit.run('undo-anyway')}>
              {t('run:undoAnyway')}
            </Button>
          )}
        </div>
        <FormError error={submit.error} />
      </div>
    </Section>
  )
}
