import type { RunRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { formatDuration, formatDateTime } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { WithRunStrings, StatusLabel } from '../ui/index.ts'
import { countOpenRuns, runStateAppearance, isRunFinished } from './run-states.ts'
import { translateRunMessage } from './run-strings.ts'
import { useRunNeedsCurrentUser } from './use-runs.ts'

const maxShown = 3

/** One unobtrusive line for each active run, or their count if there are many. */
export function ActiveRunList({ runs }: { runs: readonly RunRow[] }) {
  const open = runs.filter((run) => !isRunFinished(run))
  if (open.length === 0) return null
  return (
    <WithRunStrings>
      <div className="grid justify-items-start gap-2 pb-4 text-sm [&_a]:link-quiet [[data-level]+&]:pt-3">
        {open.length > maxShown ? <Sum runs={open} /> : open.map(toLine)}
      </div>
    </WithRunStrings>
  )
}

const toLine = (run: RunRow) => <Line key={run.id} run={run} />

function Line({ run }: { run: RunRow }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { mark, tone } = runStateAppearance(run)
  const title = translateRunMessage(t, run.title)
  const statusText =
    run.planned && run.pausedFor === 'time'
      ? t('run:atWorkPlanned', { title, time: formatDateTime(run.planned.from, locale) })
      : run.state === 'running'
        ? run.againAt !== undefined && run.againAt > now
          ? t('run:atWorkLocked', { title, time: formatDuration(run.againAt - now, locale, true) })
          : t('run:atWork', { title, time: formatDuration(now - run.startedAt, locale, true) })
        : run.pausedFor !== null
          ? t('run:atWorkPaused', { title, why: t(`run:paused-${run.pausedFor}`) })
          : t('run:atWorkNeeds', { title })
  return (
    <Link {...paths.run(cluster, run.id)}>
      <StatusLabel mark={mark} tone={tone} wrap>
        {statusText}
      </StatusLabel>
    </Link>
  )
}

function Sum({ runs }: { runs: readonly RunRow[] }) {
  const t = useT()
  const cluster = useClusterId()
  const { running, waiting, needs } = countOpenRuns(runs, useRunNeedsCurrentUser())
  const parts = [
    running > 0 && t('run:nowRuns', { count: running }),
    waiting > 0 && t('run:nowWaits', { count: waiting }),
    needs > 0 && t('run:nowNeeds', { count: needs }),
  ]
  const mark = running > 0 ? 'busy' : 'paused'
  return (
    <Link {...paths.runs(cluster)}>
      <StatusLabel mark={needs > 0 ? 'warn' : mark} tone={needs > 0 ? 'warn' : 'plain'} wrap>
        {parts.filter(Boolean).join(' · ')}
      </StatusLabel>
    </Link>
  )
}
