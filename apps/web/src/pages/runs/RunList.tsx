import type { RunRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatDuration, formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runStateAppearance, isRunFinished, runLabel, translateRunMessage, runDisplayState } from '../../runs/index.ts'
import { UntrustedText, StatusLabel } from '../../ui/index.ts'

/** Runs with name, state, progress, user and start: one line each, two on a tablet, a card on a phone. */
export const RunList = ({ runs }: { runs: readonly RunRow[] }) => (
  <ul className="text-sm max-sm:text-base">
    {runs.map((run) => (
      <RunLine key={run.id} run={run} />
    ))}
  </ul>
)

function RunLine({ run }: { run: RunRow }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { mark, tone } = runStateAppearance(run)
  const word =
    run.state === 'paused' && run.pausedFor ? t(`run:paused-${run.pausedFor}`) : t(`run:state-${runDisplayState(run)}`)
  return (
    <li className="relative grid min-h-row items-baseline gap-x-3 gap-y-0.5 border-b border-line py-2 last:border-b-0 hover:bg-hover max-sm:grid-cols-[minmax(0,1fr)_auto] sm:max-lg:grid-cols-[10rem_minmax(0,1fr)_auto] lg:grid-cols-[12rem_minmax(0,1fr)_11rem_13rem_4rem]">
      <span className="max-sm:col-start-1 max-sm:row-start-2">
        <StatusLabel mark={mark} tone={tone} wrap>
          {word}
        </StatusLabel>
      </span>
      <Link
        {...paths.run(cluster, run.id)}
        className="font-medium wrap-anywhere after:absolute after:inset-0 max-sm:col-start-1 max-sm:row-start-1 max-sm:text-lg"
      >
        {translateRunMessage(t, run.title)}
      </Link>
      <span className="text-ink-3 tabular-nums empty:max-lg:hidden max-sm:col-span-full max-sm:row-start-3 sm:max-lg:col-start-2 sm:max-lg:row-start-2">
        <Progress run={run} />
        {run.children !== null && run.children.failed > 0 && (
          <> · {t('run:childrenFailed', { count: run.children.failed })}</>
        )}
      </span>
      <span className="text-ink-3 max-lg:text-end max-sm:col-start-2 max-sm:row-start-2 sm:max-lg:col-start-3 sm:max-lg:row-start-2">
        {run.planned ? (
          t('run:startsAt', { time: formatDateTime(run.planned.from, locale) })
        ) : isRunFinished(run) ? (
          <ByAt run={run} time={formatDateTime(run.endedAt ?? run.startedAt, locale)} />
        ) : (
          <SoFar run={run} />
        )}
      </span>
      <span className="text-end text-ink-3 tabular-nums max-sm:col-start-2 max-sm:row-start-1">{runLabel(run.id)}</span>
    </li>
  )
}

function Progress({ run }: { run: RunRow }) {
  const t = useT()
  if (run.children) return t('run:parts', { done: run.children.ended, total: run.children.total })
  if (isRunFinished(run)) return run.told && <UntrustedText text={translateRunMessage(t, run.told)} max={200} />
  return <StepProgress run={run} />
}

function StepProgress({ run: { againAt = 0, stepsDone, stepsTotal } }: { run: RunRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  // A run that was resumed after a restart still has the time of its retry.
  return againAt > now
    ? t('run:nextTry', { time: formatDuration(againAt - now, locale, true) })
    : t('run:steps', { done: stepsDone, count: stepsTotal })
}

function ByAt({ run, time }: { run: RunRow; time: string }) {
  const { t } = useLocale()
  return <UntrustedText text={t('run:byAt', { user: run.user, time })} max={120} />
}

function SoFar({ run }: { run: RunRow }) {
  const { locale } = useLocale()
  const now = useNow()
  return <ByAt run={run} time={formatDuration(now - run.startedAt, locale, true)} />
}
