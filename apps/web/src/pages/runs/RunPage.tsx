import { type RunReply, uncheckedRequest } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { lazy, Suspense } from 'react'
import { apiQuery, toApiError, useNow } from '../../api/index.ts'
import { ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDuration, formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  Checks,
  runStateAppearance,
  ForceStop,
  isRunFinished,
  needsUser,
  planKind,
  runLabel,
  translateRunMessage,
  runDisplayState,
  stepWithTask,
  toPlanSearch,
  useOfferedRunbooks,
} from '../../runs/index.ts'
import {
  ButtonLink,
  HeadlineClauses,
  Badge,
  Icon,
  Loading,
  PageHead,
  UntrustedText,
  WithRunStrings,
  Section,
  StatusLabel,
} from '../../ui/index.ts'
import { ChildRuns } from './ChildRuns.tsx'
import { RunDecisionPanel, RunHeaderActions } from './Decisions.tsx'
import { PausedRunNotice } from './PausedRunNotice.tsx'
import { runHeadlineOf, runSubtitlesOf } from './run-headline.ts'
import { RunCrumbs } from './RunCrumbs.tsx'
import { RunGuests } from './RunGuests.tsx'
import { RunLog } from './RunLog.tsx'
import { RunProgressLine, stepsInRow } from './RunProgressLine.tsx'
import { RunSteps } from './RunSteps.tsx'
import { TaskSection } from './TaskSection.tsx'

const UpdateOfRun = lazy(() => import('../guest-updates/index.ts').then((module) => ({ default: module.UpdateOfRun })))

/** The polling interval: a fallback in case the live stream is lost. */
const askAgainMs = 10_000

const isSignedOut = (error: Error | null) => error !== null && toApiError(error).code === 'signed-out'

export function RunPage() {
  const { run: id = '' } = useParams({ strict: false })
  return (
    <WithRunStrings fallback={<Loading rows={6} />}>
      <OneRun key={id} id={id} />
    </WithRunStrings>
  )
}

function OneRun({ id }: { id: string }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: id } }),
    refetchInterval: ({ state: { data, error } }) =>
      isSignedOut(error) || (data && isRunFinished(data) && !data.guests) ? false : askAgainMs,
  })
  // Without a sign-in, or after Steward's data was rolled back, the last state would be shown forever.
  const isGone = query.error !== null && toApiError(query.error).code === 'run-unknown'
  if (query.data && !isSignedOut(query.error) && !isGone) return <Shown run={query.data} />
  return (
    <>
      <RunCrumbs />
      <PageHead title={t('run:number', { id })} />
      {query.error ? (
        <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />
      ) : (
        <Loading rows={6} />
      )}
    </>
  )
}

function Shown({ run }: { run: RunReply }) {
  const t = useT()
  const isMany = run.children !== null
  const task = stepWithTask(run)
  // A line would show steps that never come.
  const hasBranches = run.steps.some(({ conditional }) => conditional)
  const waitsFirst = run.asks !== undefined || run.steps.length > stepsInRow
  return (
    <>
      <RunCrumbs subject={run.subject} id={run.id} parent={run.parent} />
      <RunHead run={run} />
      {/* A question with a deadline, or a command, must not be pushed off the screen by the steps. */}
      {waitsFirst && <PausedRunNotice run={run} />}
      {!isMany && run.steps.length > 1 && !hasBranches && <RunProgressLine run={run} />}
      {!waitsFirst && <PausedRunNotice run={run} />}
      {run.runbook === 'guest-power' && !isRunFinished(run) && <ForceStop guest={run.subject.id} />}
      {run.guests && <RunGuests guests={run.guests} />}
      {run.state !== 'succeeded' && <RunDecisionPanel run={run} />}
      <NextRuns run={run} />
      {run.state === 'succeeded' && <RunDecisionPanel run={run} />}
      {isMany && <ChildRuns run={run} />}
      {run.runbook === 'guest-update' && (
        <Suspense>
          <UpdateOfRun vmid={run.subject.id} run={run.id} />
        </Suspense>
      )}
      {!isMany && (
        <div className={task ? 'grid gap-x-8 lg:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]' : undefined}>
          <Section label={t('run:plan')} small={t(planKind(run.steps))} heavy>
            <RunSteps run={run} />
          </Section>
          {task?.upid && <TaskSection key={task.upid} upid={task.upid} />}
        </div>
      )}
      <Section label={t('run:checksThen')}>
        <Checks checks={run.checks} {...(run.runbook === 'many' ? { able: guestsIn(run.input) } : {})} />
      </Section>
      {run.log.length > 0 && (
        <Section label={t('run:log')} small={t('run:logSmall')}>
          <RunLog run={run} />
        </Section>
      )}
    </>
  )
}

/** The guests of a bulk run, from its saved input. Those that could not be processed were omitted before it started. */
function guestsIn(input: unknown): ReadonlySet<string> {
  const runs = typeof input === 'object' && input !== null && 'runs' in input ? input.runs : []
  return new Set((Array.isArray(runs) ? runs : []).map((run) => String(run?.input?.vmid)))
}

function RunHead({ run }: { run: RunReply }) {
  const { t, locale } = useLocale()
  const head = runHeadlineOf(run, t, locale)
  const leads = runSubtitlesOf(run, t, locale)
  const title = translateRunMessage(t, run.title)
  const isHeldUp = needsUser(run) || (run.state === 'running' && run.runs.some(needsUser))
  return (
    <>
      <div className="mt-4 mb-2 flex flex-wrap items-center gap-x-3 gap-y-1 text-sm text-ink-2">
        <Badge kind={runStateAppearance(isHeldUp ? { state: 'needs-attention', pausedFor: null } : run).flag}>
          {t(
            isHeldUp && run.state !== 'needs-attention'
              ? 'run:needsYou'
              : run.pausedFor === 'time'
                ? 'run:paused-time'
                : `run:state-${runDisplayState(run)}`,
          )}
          {!isRunFinished(run) && run.planned === null && <SoFar since={run.startedAt} />}
        </Badge>
        {run.state !== 'succeeded' && <span>{title}</span>}
        <span className="text-ink-3">
          <UntrustedText
            text={t('run:byAt', { user: run.user, time: formatDateTime(run.startedAt, locale) })}
            max={120}
          />
        </span>
        {run.endedAt !== null && (
          <span className="text-ink-3">
            {t('run:took', { time: formatDuration(run.endedAt - run.startedAt, locale, true) })}
          </span>
        )}
      </div>
      <PageHead
        title={`${head} ${runLabel(run.id)}`}
        size="headline"
        lead={
          <>
            {leads.map((lead) => (
              <p key={lead}>{lead}</p>
            ))}
            <Proof run={run} />
          </>
        }
        aside={<RunHeaderActions run={run} />}
      >
        <HeadlineClauses text={head} />
      </PageHead>
    </>
  )
}

function SoFar({ since }: { since: number }) {
  const { locale } = useLocale()
  const now = useNow()
  return <> · {formatDuration(now - since, locale, true)}</>
}

/** The result of the run's final verification: what it observed, and when. */
function Proof({ run }: { run: RunReply }) {
  const t = useT()
  const last = run.steps.findLast(({ unneeded }) => !unneeded)
  if (run.state !== 'succeeded' || run.children !== null || !last) return null
  if (last.problem) return <p>{translateRunMessage(t, last.problem)}</p>
  return (
    <div className="text-sm">
      <StatusLabel mark="ok" tone="ok">
        {t('run:proof', { time: formatClock(last.endedAt ?? run.endedAt ?? run.startedAt, true) })}
      </StatusLabel>
    </div>
  )
}

/** Suggested follow-up runs once this one has succeeded. Each is planned like any other. */
function NextRuns({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const next = run.next.filter(({ runbook }) => offered.has(runbook))
  if (next.length === 0) return null
  return (
    <Section label={t('run:next')} small={t('run:nextWhy')} heavy>
      <div className="flex flex-wrap items-center gap-2">
        {next.map(({ runbook, input, title, ask = false }) => (
          <ButtonLink
            key={`${runbook} ${JSON.stringify(input)}`}
            wrap
            {...(ask
              ? paths.askRun(cluster, { runbook, ...givenIn(input) })
              : paths.planRun(cluster, toPlanSearch(uncheckedRequest({ runbook, input }))))}
          >
            {translateRunMessage(t, title)}
            <Icon name="arrow" size={14} />
          </ButtonLink>
        ))}
      </div>
    </Section>
  )
}

/** The form starts with the values of the offer. */
function givenIn(input: unknown): { vmid?: string; given?: Record<string, string> } {
  const known = Object.entries(Object(input)).filter((entry): entry is [string, string | number] =>
    ['string', 'number'].includes(typeof entry[1]),
  )
  const { vmid, ...given } = Object.fromEntries(known.map(([name, value]) => [name, String(value)]))
  return { ...(vmid !== undefined && { vmid }), ...(Object.keys(given).length > 0 && { given }) }
}
