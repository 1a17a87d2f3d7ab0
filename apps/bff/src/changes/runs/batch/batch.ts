import type { PausedFor, TranslatableMessage } from '@steward/contracts'
import {
  resolveInputRefs,
  hasRunEnded,
  PveUnreachable,
  say,
  TicketExpired,
  transition,
  type Batch,
  type StepOutputs,
  type ChildRun,
  type RunRecord,
} from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import { AppError } from '../../../runtime/app-error.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import { unixSeconds } from '../../../runtime/clock.ts'
import type { BatchDeps } from './batch-deps.ts'
import { finishBatch } from './batch-end.ts'
import { createBusyChildren, type BusyChildren } from './busy-guests.ts'
import { smallBatchSize, toJson } from './plan-batch.ts'

/** A child run that stops ends this pause. It only delays noticing a cancel, a freeze or a guest that is free again. */
const turnMs = 500

/** Runs a batch: starts its child runs in order, with a limit in each lane, until each has ended. */
export async function executeBatch(record: RunRecord, batch: Batch, deps: BatchDeps): Promise<void> {
  const { runs } = batch
  const { clock, store } = deps
  const failedToStart = new Set<number>()
  // Nobody is there to retry a child run of a schedule.
  const busyChildren = batch.waitsForGuests || record.planned?.schedule !== undefined ? createBusyChildren(clock) : null
  let heldUpBy: PausedFor | null = null
  let children: StoredRun[] = []
  while (!deps.stopping()) {
    const childStopped = deps.nextChildStop()
    children = await readChildren(store, record.id, children)
    const begun = new Set(children.map((child) => childIndexOf(child)))
    const waiting = runs.flatMap((_, at) => (begun.has(at) || failedToStart.has(at) || record.cancelling ? [] : [at]))
    const working = children.filter((child) => !hasRunEnded(child.record))
    if (waiting.length === 0 && working.every((child) => child.record.state === 'needs-attention'))
      return finishBatch({ record, children: await store.childrenOf(record.id), total: runs.length }, deps)
    const cluster = deps.findCluster(record.cluster)
    if (!cluster) return
    await showPause(record, { cluster, store, pausedFor: cluster.freeze ? 'freeze' : heldUpBy })
    heldUpBy =
      (await startSome({ record, batch, children, waiting, working, cluster, failedToStart, busyChildren }, deps)) ??
      commonPause(working)
    const isIdle = working.length === 0 && inCurrentStage(runs, waiting, []).every((at) => busyChildren?.isWaiting(at))
    if (isIdle) heldUpBy ??= 'busy'
    await clock.sleep(turnMs, childStopped)
  }
}

/** Child runs that have succeeded are not read again, or a batch of a thousand would mostly parse its own past. */
async function readChildren(store: RunStore, parent: number, known: readonly StoredRun[]): Promise<StoredRun[]> {
  const succeeded = known.filter(({ record }) => record.state === 'succeeded')
  const others = await store.childrenOf(parent, { except: succeeded.map(({ record }) => record.id) })
  return [...succeeded, ...others].toSorted((a, b) => a.record.id - b.record.id)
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
  busyChildren: BusyChildren | null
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
  for (const at of inCurrentStage(runs, waiting, busyNow)) {
    const run = runs[at]
    if (!run || turn.busyChildren?.isWaiting(at)) continue
    const until = record.planned?.until ?? null
    if (until !== null && unixSeconds(deps.clock) > until) {
      await refuse(turn, deps, {
        at,
        words: 'skipped: the latest scheduled start has passed',
        says: say('many.skipped-late'),
      })
      continue
    }
    if (hasTooManyFailed(batch, children)) {
      await refuse(turn, deps, {
        at,
        words: 'skipped: too many child runs before it have failed',
        says: say('many.skipped-failures'),
      })
      continue
    }
    if (run.alone && (busyNow.length > 0 || at !== waiting[0])) return null
    const before = standingOf(run, { runs, children, failedToStart })
    if (before === 'lost')
      await refuse(turn, deps, {
        at,
        words: 'skipped: a child run that it depends on did not succeed',
        says: say('many.skipped-dependency'),
      })
    const lanes = lanesOf(run)
    if (before !== 'done' || lanes.some((lane) => (busy.get(lane) ?? 0) >= atOnce)) continue
    const result = await startOne(turn, deps, { at, run })
    if (result === 'begun') for (const lane of lanes) count(busy, lane)
    else if (result !== 'refused' && result !== 'postponed') return result === 'cancelled' ? null : result
  }
  return null
}

/** The waiting child runs that no lower stage holds back. */
function inCurrentStage(runs: readonly ChildRun[], waiting: readonly number[], active: readonly StoredRun[]): number[] {
  const lowest = Math.min(...[...waiting, ...active.map(childIndexOf)].map((at) => runs[at]?.stage ?? Infinity))
  return waiting.filter((at) => (runs[at]?.stage ?? lowest) === lowest)
}

const hasTooManyFailed = ({ stopsAfter }: Batch, children: readonly StoredRun[]): boolean =>
  stopsAfter !== undefined &&
  children.filter(({ record }) => stopsAfter.problems.includes(record.problem?.key ?? '')).length >= stopsAfter.count

type Starting = { at: number; run: ChildRun; onPlanned?: () => Promise<void> }

async function startOne(
  turn: Turn,
  deps: BatchDeps,
  { at, run, onPlanned }: Starting,
): Promise<'begun' | 'refused' | 'postponed' | 'cancelled' | PausedFor> {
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
    if (error instanceof AppError && error.code === 'run-busy' && turn.busyChildren?.postpone(at)) return 'postponed'
    const words = error instanceof AppError ? error.message : String(error)
    const check = error instanceof AppError ? error.says?.['check'] : undefined
    await refuse(turn, deps, { at, words, says: check ?? say('many.skipped-error', { words }) })
    return 'refused'
  }
}

async function refuse(
  { record, batch, failedToStart }: Turn,
  deps: BatchDeps,
  { at, words, says }: { at: number; words: string; says: TranslatableMessage },
): Promise<void> {
  failedToStart.add(at)
  record.refusals = { ...record.refusals, [at]: says }
  const line = { step: nameOf(batch.runs, at), kind: 'answer' as const, text: words }
  await deps.store.note(record.id, unixSeconds(deps.clock), record.user, line)
}

/** Plans the child runs and then starts them at the same moment, or leaves them out once that moment has passed. */
async function startTogether(turn: Turn & { withinSec: number }, deps: BatchDeps): Promise<PausedFor | null> {
  const { record, batch, waiting, withinSec } = turn
  if (unixSeconds(deps.clock) > record.startedAt + withinSec) {
    for (const at of waiting)
      await refuse(turn, deps, {
        at,
        words: 'skipped: the others started too long ago',
        says: say('many.skipped-moment'),
      })
    return null
  }
  const next = waiting.slice(0, smallBatchSize).flatMap((at) => (batch.runs[at] ? [{ at, run: batch.runs[at] }] : []))
  const all = Promise.withResolvers<void>()
  let open = next.length
  const arrive = () => {
    open -= 1
    if (open === 0) all.resolve()
  }
  const results = await Promise.all(
    next.map(async (member) => {
      let hasArrived = false
      const onPlanned = () => {
        hasArrived = true
        arrive()
        return all.promise
      }
      const result = await startOne(turn, deps, { ...member, onPlanned })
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
  return each.find((state) => state === 'lost') ?? each.find((state) => state === 'open') ?? 'done'
}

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
