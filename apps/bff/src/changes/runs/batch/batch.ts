import { createHash } from 'node:crypto'
import type { PausedFor, PlannedAction, PlannedStep, PlannedText, RunCheck, RunPlan } from '@steward/contracts'
import {
  resolveInputRefs,
  hasRunEnded,
  batchRunbookId,
  PveUnreachable,
  say,
  TicketExpired,
  transition,
  wasSent,
  worstImpact,
  type Batch,
  type StepOutputs,
  type Json,
  type ChildRun,
  type Runbook,
  type RunRecord,
} from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import { AppError } from '../../../http/app-error.ts'
import type { Cluster } from '../../../pve/clusters/cluster.ts'
import { unixSeconds } from '../../../runtime/clock.ts'
import type { BatchDeps } from './batch-deps.ts'
import { finishBatch } from './batch-end.ts'

const turnMs = 500
/** In a batch of up to this many child runs, each reads PVE by itself, as a single run does. */
export const smallBatchSize = 20
/**
 * The pause between two rounds of a small batch. Each round reads all child runs, which costs almost nothing for a few.
 */
const quickTurnMs = 100
/**
 * The requests that one child run needs: its plan, its write, and a check before and after it. Everything else is read
 * once for the whole batch.
 */
const requestsPerChild = 4

/** The plan of one child run, as shown in the plan of its batch. */
export type ChildPlan = { child: ChildRun; plan: RunPlan }
/** The batch's own runbook, plan, input and readings, apart from those of its child runs. */
type Whole = { book: Runbook; own: RunPlan; input: Json; readings: Json; atOnce: number }

/**
 * Combines the plans of child runs into the plan of their batch. Possible ones are listed. Impossible ones are named
 * and left out, or in a wizard block the whole batch.
 */
export function planBatch({ book, own, input, readings, atOnce }: Whole, children: readonly ChildPlan[]) {
  const isLoose = book.id === batchRunbookId
  const able = children.filter(canStart)
  // A wizard may have several child runs for one guest.
  const countOf = (some: readonly ChildPlan[]) =>
    isLoose ? some.length : new Set(some.map(({ plan }) => plan.subject.id)).size
  const unable = children.filter((child) => !able.includes(child))
  const counts = { can: countOf(children) - countOf(unable), count: countOf(children), perNode: atOnce }
  const [first] = able
  // The user may have to declare something, such as that a node is off. All child runs must share one declaration, or
  // they cannot be started together.
  const declared = isLoose ? able.filter(({ plan }) => plan.declares !== null) : []
  const words = [...new Set(declared.flatMap(({ plan }) => plan.confirm ?? []))]
  const blocked = first === undefined || (!isLoose && able.length < children.length) || words.length > 1
  const changed = able.filter(({ plan }) => !plan.checks.some(({ says }) => sameAlready.has(says.key)))
  const same = able.length - changed.length
  const canBeChanged =
    isLoose && same > 0
      ? say('many.can-some', { ...counts, can: changed.length, same, ...sameContext(able, same) })
      : isLoose
        ? say(atOnce === 1 ? 'many.can-singly' : 'many.can', counts)
        : say('many.can-wizard', { ...counts, ...(atOnce === 1 && { context: 'singly' }) })
  const isHeld = children.length > 0 && children.every(({ plan }) => !plan.blocked && plan.busyWith !== null)
  const noneCan = say(isHeld ? 'many.busy' : 'many.none-can')
  const checks: RunCheck[] = [
    ...own.checks,
    blocked
      ? { id: 'many', level: 'block', says: first && words.length < 2 ? canBeChanged : noneCan }
      : { id: 'many', level: 'ok', says: canBeChanged },
    ...children.flatMap(({ plan }) => troubles(plan)),
  ]
  const hash = createHash('sha256')
    .update(JSON.stringify([book.id, atOnce, able.map((child) => child.plan.hash)]))
    .digest('hex')
    .slice(0, 32)
  const kept = isLoose ? asRuns(able, atOnce) : input
  // In a large batch, the data comes from a list that may be ten seconds old, so child runs that look done are checked
  // again.
  const promised = isLoose && changed.length > 0 && children.length <= smallBatchSize ? changed : able
  const saves = blocked ? [] : [...new Set(able.flatMap((child) => child.plan.saves ?? []))]
  const rollback = able.find((child) => child.plan.rollback)?.plan.rollback
  const impacts = able.map((child) => child.plan.impact)
  const effects = [own, ...able.map((child) => child.plan)].flatMap((one) => one.effects ?? [])
  const plan: RunPlan = {
    runbook: book.id,
    input: isLoose
      ? {
          runs: children.map(({ child, plan: { input: given } }) => ({ runbook: child.runbook, input: given })),
          perNode: atOnce,
        }
      : input,
    subject: isLoose ? { kind: 'bulk', id: hash } : book.subject(input),
    // The title does not count child runs that are left out or need no change.
    title: book.title(isLoose && first ? asRuns(promised, atOnce) : input, readings),
    checks,
    steps: stepsOf(promised, { withLooks: !isLoose }),
    impact: isLoose
      ? worstImpact(own.impact, ...impacts)
      : { ...worstImpact(own.impact, ...impacts), ...(own.impact.says && { says: own.impact.says }) },
    confirm:
      own.confirm ?? words[0] ?? (able.some((child) => child.plan.confirm !== null) ? String(able.length) : null),
    declares: own.declares ?? declared[0]?.plan.declares ?? null,
    needsRoot: able.some((child) => child.plan.needsRoot),
    missing: distinct([...own.missing, ...children.flatMap((child) => child.plan.missing)]),
    blocked,
    busyWith: isLoose ? null : ([own, ...children.map((child) => child.plan)].find(isBusy)?.busyWith ?? null),
    ...(rollback && { rollback }),
    ...(saves.length > 0 && { saves }),
    ...(effects.length > 0 && { effects: [...new Map(effects.map((one) => [`${one.kind} ${one.id}`, one])).values()] }),
    hash,
  }
  return { plan, kept }
}

/** An ad-hoc batch omits the child runs for which this is false. */
export const canStart = ({ plan }: Pick<ChildPlan, 'plan'>): boolean => !plan.blocked && plan.busyWith === null

const asRuns = (children: readonly ChildPlan[], perNode: number) => ({
  runs: children.map(({ child, plan }) => ({ runbook: child.runbook, input: toJson(plan.input) })),
  perNode,
})

/** The message keys of checks that show that a child run has nothing to change. */
const sameAlready: ReadonlySet<string> = new Set(['power.on-already', 'power.off-already'])

/** Selects the sentence that names the state of the guests that need no change. */
function sameContext(children: readonly ChildPlan[], same: number): { context?: string } {
  const keys = new Set(children.flatMap(({ plan }) => plan.checks.map(({ says }) => says.key)))
  const [isOff, isOn] = [keys.has('power.off-already'), keys.has('power.on-already')]
  return isOff === isOn ? {} : { context: `${isOff ? 'off' : 'on'}${same === 1 ? 'Single' : ''}` }
}

const isBusy = ({ busyWith }: RunPlan) => busyWith !== null
const toJson = (value: unknown): Json => JSON.parse(JSON.stringify(value ?? null))

/**
 * All calls of the child runs in one list. A child run is shown by its first step. Steps that only check are listed in
 * a wizard, whose runs count them, but not for hundreds of guests.
 */
function stepsOf(children: readonly ChildPlan[], { withLooks }: { withLooks: boolean }): PlannedStep[] {
  const steps: PlannedStep[] = []
  const starts: number[] = []
  for (const { plan } of children) {
    const start = steps.length + 1
    starts.push(start)
    const places = new Map<number, number>()
    for (const [at, step] of plan.steps.entries()) {
      if (at > 0 && step.act.kind === 'look' && !withLooks) continue
      places.set(at + 1, steps.length + 1)
      const numberOf = (own: number) => (own < 0 ? (starts[-own - 1] ?? 0) : (places.get(own) ?? start))
      steps.push({
        ...step,
        ...(at === 0 ? { id: plan.subject.id, title: plan.title } : { id: `${plan.subject.id}/${step.id}` }),
        act: renumbered(step.act, numberOf),
      })
    }
  }
  return steps
}

function renumbered(act: PlannedAction, numberOf: (step: number) => number): PlannedAction {
  if (act.kind !== 'pve') return act
  const text = (given: PlannedText): PlannedText =>
    typeof given === 'string'
      ? given
      : given.map((child) =>
          typeof child === 'object' && 'output' in child ? { ...child, step: numberOf(child.step) } : child,
        )
  return {
    ...act,
    path: text(act.path),
    parameters: Object.fromEntries(Object.entries(act.parameters).map(([name, value]) => [name, text(value)])),
    shell: act.shell === null ? null : text(act.shell),
  }
}

/** The blocks and warnings of a child run, under the name of its subject. */
function troubles({ subject, checks, missing, blocked }: RunPlan): RunCheck[] {
  const lifted = checks
    .filter((check) => check.level !== 'ok')
    .map((check): RunCheck => ({
      ...check,
      // A check about one of the child run's guests keeps that VMID, by which the plan names the guest.
      id: /^\d+\//.test(check.id) ? check.id : `${subject.id}/${check.id}`,
      level: 'warning',
    }))
  return blocked && missing.length > 0 && lifted.length === 0
    ? [{ id: subject.id, level: 'warning', says: say('many.part-blocked', { what: subject.id }) }]
    : lifted
}

const distinct = (missing: RunPlan['missing']) => [...new Map(missing.map((one) => [one.command, one])).values()]

/** Runs a batch: starts its child runs in order, with a limit in each lane, until each has ended. */
export async function executeBatch(record: RunRecord, batch: Batch, deps: BatchDeps): Promise<void> {
  const { runs } = batch
  const { clock, store } = deps
  const failedToStart = new Set<number>()
  let heldUpBy: PausedFor | null = null
  while (!deps.stopping()) {
    const children = await store.childrenOf(record.id)
    const begun = new Set(children.map((child) => childIndexOf(child)))
    const waiting = runs.flatMap((_, at) => (begun.has(at) || failedToStart.has(at) || record.cancelling ? [] : [at]))
    const working = children.filter((child) => !hasRunEnded(child.record))
    if (waiting.length === 0 && working.every((child) => child.record.state === 'needs-attention'))
      return finishBatch({ record, children, total: runs.length }, deps)
    const cluster = deps.findCluster(record.cluster)
    if (!cluster) return
    await showPause(record, { cluster, store, pausedFor: cluster.freeze ? 'freeze' : heldUpBy })
    heldUpBy =
      (await startSome({ record, batch, children, waiting, working, cluster, failedToStart }, deps)) ??
      commonPause(working)
    await clock.sleep(runs.length > smallBatchSize ? turnMs : quickTurnMs)
  }
}

type Pause = { cluster: Cluster; store: RunStore; pausedFor: PausedFor | null }
/** Shows on the batch why nothing is progressing, because each child run waits by itself. */
async function showPause(record: RunRecord, { cluster, store, pausedFor }: Pause) {
  const state = pausedFor === null ? 'running' : 'paused'
  if (record.state === state && record.pausedFor === pausedFor) return
  transition(record, pausedFor === null ? { kind: 'resume' } : { kind: 'pause', reason: pausedFor })
  await store.save(record)
  cluster.publishRun(record)
}

/**
 * The reason why all active child runs wait, if it is outside the run. Child runs that wait for a user show that
 * themselves.
 */
function commonPause(working: readonly StoredRun[]): PausedFor | null {
  const [first, ...others] = new Set(working.map(({ record }) => (record.state === 'paused' ? record.pausedFor : null)))
  return others.length === 0 && (first === 'pve' || first === 'sign-in') ? first : null
}

type Turn = {
  record: RunRecord
  batch: Batch
  children: readonly StoredRun[]
  waiting: readonly number[]
  working: readonly StoredRun[]
  cluster: Cluster
  failedToStart: Set<number>
}

/** Starts the child runs that may run now; returns what keeps the next one from starting. */
async function startSome(turn: Turn, deps: BatchDeps): Promise<PausedFor | null> {
  const { record, batch, children, waiting, working, cluster, failedToStart } = turn
  const { runs, atOnce, together } = batch
  const poller = cluster.clusterView(record.user)?.poller
  const lanesOf = (run: ChildRun | undefined) =>
    run?.lanes ?? [`node/${poller?.clusterState().guests.get(subjectOf(run?.input))?.node ?? '?'}`]
  const busy = new Map<string, number>()
  // A child run that waits for a user may do so for days, and uses no resources meanwhile.
  const busyNow = working.filter((child) => child.record.state !== 'needs-attention')
  for (const child of busyNow) for (const lane of lanesOf(runs[childIndexOf(child)])) count(busy, lane)
  if (together) return startTogether({ ...turn, withinSec: together.withinSec }, deps)
  // Active child runs still have to send requests, which come before new child runs.
  let room =
    cluster.room() - sum(working.map(({ record: child }) => requestsPerChild - Number(child.steps.some(wasSent))))
  for (const at of waiting) {
    const run = runs[at]
    if (!run) continue
    const until = record.planned?.until ?? null
    if (until !== null && unixSeconds(deps.clock) > until) {
      await refuse(turn, deps, { at, words: 'skipped: the latest scheduled start has passed' })
      continue
    }
    if (hasTooManyFailed(batch, children)) {
      await refuse(turn, deps, { at, words: 'skipped: too many child runs before it have failed' })
      continue
    }
    if (run.alone && (busyNow.length > 0 || at !== waiting[0])) return null
    const before = standingOf(run, { runs, children, failedToStart })
    if (before === 'lost')
      await refuse(turn, deps, { at, words: 'skipped: a child run that it depends on did not succeed' })
    const lanes = lanesOf(run)
    if (before !== 'done' || lanes.some((lane) => (busy.get(lane) ?? 0) >= atOnce)) continue
    // A few child runs count like single clicks of a user; only a large batch has to wait for the request budget.
    if (runs.length > smallBatchSize && room < requestsPerChild) return null
    room -= requestsPerChild
    const result = await startOne(turn, deps, { at, run })
    if (result === 'begun') for (const lane of lanes) count(busy, lane)
    else if (result !== 'refused') return result === 'cancelled' ? null : result
  }
  return null
}

const hasTooManyFailed = ({ stopsAfter }: Batch, children: readonly StoredRun[]): boolean =>
  stopsAfter !== undefined &&
  children.filter(({ record }) => stopsAfter.problems.includes(record.problem?.key ?? '')).length >= stopsAfter.count

type Starting = { at: number; run: ChildRun; onPlanned?: () => Promise<void> }

async function startOne(
  turn: Turn,
  deps: BatchDeps,
  { at, run, onPlanned }: Starting,
): Promise<'begun' | 'refused' | 'cancelled' | PausedFor> {
  const { record, batch, children } = turn
  const found = (of: string) => outputsOf(children.find((child) => nameOf(batch.runs, childIndexOf(child)) === of))
  const input = resolveInputRefs(run.input, found)
  const forecast = run.forecast === undefined ? {} : { forecast: toJson(resolveInputRefs(run.forecast, found)) }
  try {
    const child = {
      runbook: run.runbook,
      input,
      ...forecast,
      key: keyOf(record.id, at),
      ...(onPlanned && { onPlanned }),
    }
    await deps.startChild(record, child)
    return 'begun'
  } catch (error) {
    if (error instanceof TicketExpired) return 'sign-in'
    if (error instanceof PveUnreachable) return 'pve'
    // The child run was cancelled while its plan was made, so it is left out and did not fail.
    if (record.cancelling) return 'cancelled'
    await refuse(turn, deps, { at, words: error instanceof AppError ? error.message : String(error) })
    return 'refused'
  }
}

async function refuse(
  { record, batch, failedToStart }: Turn,
  deps: BatchDeps,
  { at, words }: { at: number; words: string },
): Promise<void> {
  failedToStart.add(at)
  const line = { step: nameOf(batch.runs, at), kind: 'answer' as const, text: words }
  await deps.store.note(record.id, unixSeconds(deps.clock), record.user, line)
}

/** Plans the child runs and then starts them at the same moment, or leaves them out once that moment has passed. */
async function startTogether(turn: Turn & { withinSec: number }, deps: BatchDeps): Promise<PausedFor | null> {
  const { record, batch, waiting, withinSec } = turn
  if (unixSeconds(deps.clock) > record.startedAt + withinSec) {
    for (const at of waiting) await refuse(turn, deps, { at, words: 'skipped: the others started too long ago' })
    return null
  }
  const next = waiting.slice(0, smallBatchSize).flatMap((at) => (batch.runs[at] ? [{ at, run: batch.runs[at] }] : []))
  const all = Promise.withResolvers<void>()
  let open = next.length
  const arrive = () => void ((open -= 1) === 0 && all.resolve())
  const results = await Promise.all(
    next.map(async (one) => {
      let hasArrived = false
      const onPlanned = () => {
        hasArrived = true
        arrive()
        return all.promise
      }
      const result = await startOne(turn, deps, { ...one, onPlanned })
      // The others do not wait for a child run that was refused.
      if (!hasArrived) arrive()
      return result
    }),
  )
  return results.find((result) => result === 'sign-in' || result === 'pve') ?? null
}

const nameOf = (runs: readonly ChildRun[], at: number): string =>
  runs[at]?.id ?? (subjectOf(runs[at]?.input) || String(at))
const outputsOf = (child: StoredRun | undefined): StepOutputs =>
  Object.assign({}, ...(child?.record.steps ?? []).map((step) => step.outputs))

type Standing = { runs: readonly ChildRun[]; children: readonly StoredRun[]; failedToStart: ReadonlySet<number> }

/** The state of the child runs that must come first. One that waits for a user's decision may still succeed. */
function standingOf({ after = [] }: ChildRun, { runs, children, failedToStart }: Standing): 'done' | 'open' | 'lost' {
  const each = after.map((name) => {
    const at = runs.findIndex((_, index) => nameOf(runs, index) === name)
    const state = children.find((child) => childIndexOf(child) === at)?.record
    if (state?.state === 'succeeded') return 'done'
    // The node may never return, and the run would keep its subject from the repair.
    const isCutOff = state?.state === 'needs-attention' && state.problem?.key === 'engine.node-offline'
    return failedToStart.has(at) || (state && hasRunEnded(state)) || isCutOff ? 'lost' : 'open'
  })
  return each.find((one) => one === 'lost') ?? each.find((one) => one === 'open') ?? 'done'
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)
const count = (counts: Map<string, number>, key: string) => void counts.set(key, (counts.get(key) ?? 0) + 1)
/**
 * The idempotency key of a child run. Browsers cannot send such a key, because the contract does not allow a colon in
 * it.
 */
const keyOf = (parent: number, at: number) => `part:${parent}-${at}`
/** The position of a child run in its batch. */
export const childIndexOf = (child: StoredRun): number => Number(child.record.key.split('-').at(-1))
const subjectOf = (input: unknown): string =>
  typeof input === 'object' && input !== null && 'vmid' in input ? String(input.vmid) : ''
