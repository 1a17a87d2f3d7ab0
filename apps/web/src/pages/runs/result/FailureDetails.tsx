import type { RunReply, RunStepView } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery } from '../../../api/index.ts'
import { useClusterId, useTasks } from '../../../cluster/index.ts'
import { formatClock } from '../../../format/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import {
  sanitizeInlineName,
  Section,
  UntrustedText,
  ResultColumn,
  ResultColumns,
  type ResultLine,
} from '../../../ui/index.ts'
import { taskTypeLabel } from '../../activity/index.ts'
import { useNextRuns, type NextRun } from './next-runs.ts'
import { NextSteps } from './NextSteps.tsx'
import { namesOf, type ResultGuest } from './result-guests.ts'
import { PendingNotice } from './PendingNotice.tsx'

type Props = { run: RunReply; guests: readonly ResultGuest[]; next: readonly NextRun[] }

/** Below a run that has stopped: the evidence, what exists, and the ways to go on. */
export function FailureDetails({ run, guests, next }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const childId = run.result.unfinished.find((item) => item.run !== null)?.run
  const { data: child } = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: String(childId) } }),
    enabled: childId !== undefined,
  })
  const step = (child ?? run).steps.find(({ state }) => state === 'failed' || state === 'undo-failed')
  const suggested = new Set(run.next.map(({ title }) => JSON.stringify(title)))
  const ofChild = useNextRuns(child ?? run).filter(({ title }) => !suggested.has(JSON.stringify(title)))
  const concurrent = useConcurrentTasks(step)
  const undoneIn = run.state === 'undone' ? guests[0]?.row : undefined
  return (
    <>
      {undoneIn?.state === 'running' && <PendingNotice key={undoneIn.startedAt} guest={undoneIn} />}
      {step?.words && (
        <Section
          bare
          label={t('run:evidence')}
          small={`${translateRunMessage(t, step.title)} · ${formatClock(step.endedAt ?? run.startedAt, true)}`}
          action={
            step.upid && (
              <Link {...paths.task(cluster, step.upid)} className="link-action tap">
                {t('run:fullLog')}
              </Link>
            )
          }
        >
          <p className="rounded-md bg-sunk px-3.5 py-3 font-mono text-xs wrap-anywhere">
            <UntrustedText text={step.words} max={600} />
          </p>
        </Section>
      )}
      <ResultColumns>
        <NextSteps next={[...next, ...ofChild]} />
        <ResultColumn label={t('run:sameTime')} lines={concurrent} />
        <ResultColumn label={t('run:effects')} lines={effectLines(run, guests, t)} />
        <ResultColumn label={t('run:remainder')} lines={remainderLines(run, t)} />
      </ResultColumns>
    </>
  )
}

function effectLines({ result: { total, unfinished } }: RunReply, guests: Props['guests'], t: T): ResultLine[] {
  const created = guests.filter(({ state }) => state === 'created')
  const halfway = unfinished.filter(({ state }) => state === 'needs-attention' || state === 'given-up')
  const done = total - unfinished.length
  const lines: ResultLine[] = []
  if (created.length > 0)
    lines.push({
      mark: 'ok',
      text: t('run:wereCreated', namesOf(created, t)),
      small: created.every(({ access }) => access?.answersSsh) ? t('run:sshLead', namesOf(created, t)) : undefined,
    })
  else if (done > 0 && !guests.some(({ state }) => state === 'removed'))
    lines.push({ mark: 'ok', text: t('run:changesKept', { count: done }) })
  if (halfway.length > 0) lines.push({ mark: 'warn', text: t('run:stoppedHalfway', namesOf(halfway, t)) })
  return lines
}

function remainderLines({ result: { remainder, unfinished, created } }: RunReply, t: T): ResultLine[] {
  if (!remainder || unfinished.length === 0) return []
  return [{ text: t('run:remainderOnly'), small: t(created.length > 0 ? 'run:remainderSame' : 'run:nextWhy') }]
}

/** Consoles stay open for hours, and get in the way of nothing. */
const isConsole = /^(vnc|spice|term)/

function useConcurrentTasks(step: RunStepView | undefined): ResultLine[] {
  const t = useT()
  const cluster = useClusterId()
  const { rows } = useTasks()
  const failed = rows.find(({ id }) => id === step?.upid)
  if (!failed?.endedAt) return []
  const { startedAt: from, endedAt: until } = failed
  return rows
    .filter((task) => task !== failed && !isConsole.test(task.type) && !task.unconfirmed)
    .filter(({ startedAt, endedAt }) => startedAt < until && (endedAt ?? Infinity) > from)
    .slice(0, 3)
    .map(({ id, type, subject, user, node, startedAt }) => ({
      text: `${taskTypeLabel(type, t)} ${sanitizeInlineName(subject, 40)}`,
      small: `${formatClock(startedAt, true)} · ${sanitizeInlineName(node)} · ${sanitizeInlineName(user)}`,
      action: (
        <Link {...paths.task(cluster, id)} className="link-action tap whitespace-nowrap">
          {t('run:showTask')}
        </Link>
      ),
    }))
}
