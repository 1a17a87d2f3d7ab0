import type { RunReply } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { serverNow } from '../../../api/index.ts'
import { problemsOf, problemTitleOf, useClusterId, useFindings } from '../../../cluster/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { ResultColumn, ResultColumns, type ResultLine } from '../../../ui/index.ts'
import { RunDetails } from '../RunDetails.tsx'
import { agentLines, backupLines, identityLines, settingLines } from './guest-facts.ts'
import type { NextRun } from './next-runs.ts'
import { NextSteps } from './NextSteps.tsx'
import { checkedGuestsOf, type ResultGuest } from './result-guests.ts'
import { leadRemarkOf } from './result-headline.ts'
import { useBackupJobs } from './use-backup-jobs.ts'

type Props = { run: RunReply; guests: readonly ResultGuest[]; next: readonly NextRun[]; children: ReactNode }

/** Below a successful run: what to do next, and what is not well. Checks that have passed are among the details. */
export function SuccessDetails({ run, guests, next, children }: Props) {
  const t = useT()
  const checked = checkedGuestsOf(guests)
  const areAllChecked = guests.length > 0 && checked.length === guests.length
  const jobs = useBackupJobs(guests)
  const problems = useProblemLines(run, guests)
  const checks = [
    ...remarkLines(run, t),
    ...agentLines(checked, t),
    ...(areAllChecked ? identityLines(checked, t) : []),
    ...backupLines(checked, jobs ?? [], t),
    ...problems,
  ]
  return (
    <>
      <ResultColumns>
        <NextSteps next={next} guests={checked} jobs={jobs} />
        <ResultColumn label={t('run:toKnow')} lines={checks.filter(({ mark }) => mark !== 'ok')} />
      </ResultColumns>
      {children}
      <RunDetails run={run}>
        <ResultColumns>
          <ResultColumn label={t('run:checkedAfter')} lines={checks.filter(({ mark }) => mark === 'ok')} />
          <ResultColumn label={t('run:guestSettings', { count: checked.length })} lines={settingLines(checked, t)} />
        </ResultColumns>
      </RunDetails>
    </>
  )
}

/** The live checks know better than what a clone noted when it was started. */
const isSuperseded = /^clone\.(sign-in|sign-in-soon|no-address)$/

/** Warnings of steps and child runs, which would otherwise be hidden in the folded list. */
function remarkLines(run: RunReply, t: T): ResultLine[] {
  const remarks = [...run.steps.map(({ problem }) => problem), ...run.runs.map(({ told }) => told)].flatMap((remark) =>
    remark && remark !== leadRemarkOf(run) && !isSuperseded.test(remark.key) ? translateRunMessage(t, remark) : [],
  )
  return [...new Set(remarks)].map((text) => ({ mark: 'notice', text }))
}

/** A problem that begins later than this is hardly the run's. */
const relatedForSec = 900

function useProblemLines({ subject, startedAt, endedAt }: RunReply, guests: readonly ResultGuest[]): ResultLine[] {
  const t = useT()
  const cluster = useClusterId()
  const findings = useFindings()
  const isNew = guests.some(({ state }) => state === 'created')
  const related = findings.rows.filter(
    ({ subject: { kind, id }, since, state }) =>
      state !== 'resolved' &&
      (isNew || (since >= startedAt && since <= (endedAt ?? 0) + relatedForSec)) &&
      (kind === 'guest'
        ? guests.some(({ row }) => row?.id === id)
        : !isNew && kind === subject.kind && id === subject.id),
  )
  const lines = problemsOf(related, serverNow())
    .filter(({ state }) => state === 'open')
    .map((problem): ResultLine => ({
      mark: problem.severity === 'warning' ? 'warn' : problem.severity,
      text: problemTitleOf(t, problem),
      action: (
        <Link {...paths.finding(cluster, problem.id)} className="link-action tap whitespace-nowrap">
          {t('run:details')}
        </Link>
      ),
    }))
  const isKnown = !findings.isLoading && !findings.error && guests.every(({ access }) => access?.isDiagnosed)
  return isNew && isKnown && related.length === 0 ? [{ mark: 'ok', text: t('run:noProblems') }] : lines
}
