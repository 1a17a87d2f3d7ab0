import {
  propertiesOf,
  traitsOf,
  type ScheduleAction,
  type ScheduleResult,
  type TranslatableMessage,
} from '@steward/contracts'
import { findRunbook, say, serverTraitsOf, type RunRecord } from '@steward/runbooks'
import { inEnglish } from '../runs/english-messages.ts'
import { kindOf } from './action-kinds.ts'
import { joinNames } from './guests.ts'

/** A run of a schedule that has stopped. `log` says why a batch did not start a child run. */
export type EndedRun = {
  action: ScheduleAction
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

const hasOwnProblem = (action: ScheduleAction, problem: TranslatableMessage | null | undefined): boolean =>
  Boolean(problem && kindOf(action).hasOwnProblem?.(problem))

/** The guests for which the run has not done its work. */
function failuresOf({ action, run, children, log }: EndedRun): Failure[] {
  if (serverTraitsOf(run.runbook).hasStepPerGuest)
    return run.steps.flatMap(({ id, problem }) =>
      problem && !kindOf(action).isNotDue?.(problem) ? { vmid: Number(id), words: inEnglish(problem) } : [],
    )
  const planned = findRunbook(run.runbook)?.batch?.(run.input, run.facts).runs ?? []
  const byTarget = new Map(children.map((child) => [targetOf(child), child]))
  return planned.flatMap((wanted) => {
    const vmid = vmidOf(wanted)
    const { state, problem } = byTarget.get(targetOf(wanted)) ?? {}
    if (!vmid || state === 'succeeded' || hasOwnProblem(action, problem)) return []
    const refusal = log.findLast(({ step, kind }) => step === String(vmid) && kind === 'answer')
    return { vmid, words: problem ? inEnglish(problem) : (refusal?.text ?? '') }
  })
}

function outcomeOf(
  { action, run, children }: EndedRun,
  omitted: ScheduleResult['says'],
): Pick<ScheduleResult, 'state' | 'says'> {
  if (run.state === 'cancelled') return { state: 'skipped', says: run.problem }
  const own = kindOf(action).outcomeOf?.(run)
  if (own) return own
  if (run.state === 'succeeded') return { state: omitted ? 'failed' : 'succeeded', says: omitted }
  const failed = children.filter(({ state }) => state !== 'succeeded')
  const hasOneCause = failed.length === 1 || failed.every(({ problem }) => hasOwnProblem(action, problem))
  const cause = run.state !== 'failed' && hasOneCause ? failed[0]?.problem : null
  // A guest's own problem is reported for it, but the guests that were left out are not.
  return { state: 'failed', says: (hasOwnProblem(action, cause) ? omitted : null) ?? cause ?? run.problem }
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
