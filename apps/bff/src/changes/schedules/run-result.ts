import {
  propertiesOf,
  type ScheduleResult,
  type TranslatableMessage,
  traitsOf,
  type ByRunbook,
} from '@steward/contracts'
import {
  findRunbook,
  isUnsupported,
  isUpdateFailure,
  outcomeOfTest,
  say,
  type RunRecord,
  serverTraitsOf,
} from '@steward/runbooks'
import { inEnglish } from '../runs/english-messages.ts'
import { joinNames } from './guests.ts'

/** A run of a schedule that has stopped. `log` says why a batch did not start a child run. */
export type EndedRun = {
  run: RunRecord
  children: readonly RunRecord[]
  log: readonly { step: string | null; kind: string; text: string }[]
  nameOf: (vmid: string) => string | null
}
type Failure = { vmid: number; words: string }

const vmidOf = ({ input }: { input: unknown }): number => Number(propertiesOf(input).vmid)

/** A batch may update several applications of one guest. */
const targetOf = (run: { runbook: string; input: unknown }): string =>
  `${vmidOf(run)} ${traitsOf(run.runbook).result === 'application' ? String(propertiesOf(run.input).name) : ''}`

const isNotDue = (problem: TranslatableMessage): boolean =>
  isUnsupported(problem) || ['guest-update.is-updating', 'guest-update.not-running', 'power.gone'].includes(problem.key)

/** The guests for which the run has not done its work. A failed update is a problem of its guest instead. */
function failuresOf({ run, children, log }: EndedRun): Failure[] {
  if (serverTraitsOf(run.runbook).hasStepPerGuest)
    return run.steps.flatMap(({ id, problem }) =>
      problem && !isNotDue(problem) ? { vmid: Number(id), words: inEnglish(problem) } : [],
    )
  const planned = findRunbook(run.runbook)?.batch?.(run.input, run.facts).runs ?? []
  const byTarget = new Map(children.map((child) => [targetOf(child), child]))
  return planned.flatMap((wanted) => {
    const vmid = vmidOf(wanted)
    const { state, problem } = byTarget.get(targetOf(wanted)) ?? {}
    if (!vmid || state === 'succeeded' || (problem && isUpdateFailure(problem))) return []
    const refusal = log.findLast(({ step, kind }) => step === String(vmid) && kind === 'answer')
    return { vmid, words: problem ? inEnglish(problem) : (refusal?.text ?? '') }
  })
}

/** The runbooks whose result is that of a test. */
const tests: ByRunbook<typeof outcomeOfTest> = { 'restore-test': outcomeOfTest }

function outcomeOf(
  { run, children }: EndedRun,
  omitted: ScheduleResult['says'],
): Pick<ScheduleResult, 'state' | 'says'> {
  const test = tests[run.runbook]?.(run)
  if (run.state === 'cancelled') return { state: 'skipped', says: run.problem }
  if (run.state === 'succeeded') return { state: omitted ? 'failed' : 'succeeded', says: omitted ?? test?.says ?? null }
  // The copy was restored, and rightly not started.
  if (test?.result === 'restored' && run.state === 'failed') return { state: 'succeeded', says: test.says }
  const failed = children.filter(({ state }) => state !== 'succeeded')
  const hasOneCause = failed.length === 1 || failed.every(({ problem }) => problem && isUpdateFailure(problem))
  const cause = run.state === 'failed' ? test?.says : hasOneCause ? failed[0]?.problem : null
  // A failed update is reported for its guest, but the guests that were left out are not.
  return { state: 'failed', says: (cause && isUpdateFailure(cause) ? omitted : null) ?? cause ?? run.problem }
}

/** Lists these guests as undelivered, each since the first of an unbroken series of such results. */
export function withUndelivered(
  result: ScheduleResult,
  vmids: readonly number[],
  all: readonly ScheduleResult[],
): ScheduleResult {
  if (vmids.length === 0) return result
  const previous = all.find(
    ({ dueAt, state, undelivered }) => dueAt < result.dueAt && (undelivered || state === 'succeeded'),
  )
  const sinceOf = new Map(previous?.undelivered?.map(({ vmid, since }) => [vmid, since]))
  return {
    ...result,
    undelivered: [...new Set(vmids)].map((vmid) => ({ vmid, since: sinceOf.get(vmid) ?? result.dueAt })),
  }
}

/** Completes the result that a schedule has stored when it started the run. `all` are its results, newest first. */
export function resultOfRun(started: ScheduleResult, ended: EndedRun, all: readonly ScheduleResult[]): ScheduleResult {
  const { run, nameOf } = ended
  const result = { ...started, ...outcomeOf(ended, started.says) }
  if (result.state === 'skipped') return result
  const failures = failuresOf(ended)
  const single = run.state !== 'succeeded' && result.state === 'failed' && vmidOf(run) ? [vmidOf(run)] : []
  const vmids = [...[...failures, ...(started.undelivered ?? [])].map(({ vmid }) => vmid), ...single]
  const [first] = failures
  if (!first) return withUndelivered(result, vmids, all)
  const names = joinNames(vmids.map(String).map((id) => ({ id, name: nameOf(id) })))
  const says = say('schedule.undelivered', { names, words: first.words })
  return withUndelivered({ ...result, state: 'failed', says }, vmids, all)
}
