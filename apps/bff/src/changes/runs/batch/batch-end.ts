import { mayHaveChanged, say, transition, type RunRecord, type StopState, serverTraitsOf } from '@steward/runbooks'
import { descriptionOf, type StoredRun } from '../../../data/store/tables/stored-run.ts'
import { unixSeconds } from '../../../runtime/clock.ts'
import type { BatchDeps } from './batch-deps.ts'

type Ended = { record: RunRecord; children: readonly StoredRun[]; total: number }

/** The result of a batch, or its state while the user decides about some of its child runs. */
function verdictOf({ record, children, total }: Ended): { state: StopState; problem: RunRecord['problem'] } {
  const states = children.map((child) => child.record)
  const done = states.filter(({ state }) => state === 'succeeded').length
  if (done === total) return { state: 'succeeded', problem: null }
  if (states.length === total && states.every(({ state }) => state === 'undone'))
    return { state: 'undone', problem: null }
  const half = states.filter(({ state, problem }) => state === 'needs-attention' && isHalfMade(problem))
  // Child runs that never began, ended before their first write, or were undone do not count.
  const begun = states.filter(({ state }) => state !== 'cancelled' && state !== 'undone').length
  const interrupted = states.filter(wasInterrupted).length
  if (interrupted > 0 && half.length === 0) {
    const failed = (record.cancelling ? begun : states.filter(({ state }) => state !== 'cancelled').length) - done
    const counts = { done, failed, interrupted, left: total - done - failed - interrupted }
    return { state: record.cancelling ? 'cancelled' : 'partly', problem: say('many.interrupted', counts) }
  }
  if (!record.cancelling) {
    // A child run that was refused, or skipped after one that it depends on, has no record.
    const left = total - states.filter(({ state }) => state !== 'cancelled').length
    const failed = total - done - left
    const notStarted = left > 0 && { context: failed > 0 ? 'notStarted' : 'onlyNotStarted', done, left }
    const params = { failed, count: total, ...notStarted }
    const loss = serverTraitsOf(record.runbook).describePartialFailure?.(states)
    return { state: 'partly', problem: loss ?? say(done === 0 ? 'many.all-failed' : 'many.some-failed', params) }
  }
  const left = total - begun
  if (half.length > 0) {
    const what = half.every(({ runbook }) => serverTraitsOf(runbook).makesClone) ? 'clones' : 'half'
    return { state: 'cancelled', problem: say(`many.cancelled-${what}`, { count: half.length, left }) }
  }
  const failed = begun - done
  return {
    state: 'cancelled',
    problem: failed > 0 ? say('many.cancelled-failed', { done, failed, left }) : say('many.cancelled', { done, left }),
  }
}

/** Cancelled, but what its first steps changed was kept. */
const wasInterrupted = ({ state, steps }: RunRecord): boolean =>
  state === 'cancelled' && steps.some((step) => step.state !== 'undone' && mayHaveChanged(step))

const isHalfMade = (problem: RunRecord['problem']) => problem?.key === 'engine.cancelled-made'

function setResult(ended: Ended, at: number): void {
  const { state, problem } = verdictOf(ended)
  transition(ended.record, { kind: 'problem', problem })
  transition(ended.record, { kind: 'stop', state, at })
}

export async function finishBatch(ended: Ended, deps: BatchDeps) {
  const { record } = ended
  const { clock, store } = deps
  const at = unixSeconds(clock)
  setResult(ended, at)
  await store.save(record)
  await store.note(record.id, at, record.user, { step: null, kind: 'state', text: record.state })
  deps.findCluster(record.cluster)?.publishRun(record)
}

/** Recomputes the result of a batch after the user has continued one of its child runs. */
export async function recountBatchResult(
  child: RunRecord,
  { store, findCluster }: Pick<BatchDeps, 'store' | 'findCluster'>,
) {
  const parent = child.parent === null ? null : await store.find(child.cluster, child.parent)
  if (!parent || !['partly', 'cancelled'].includes(parent.record.state)) return
  const { record } = parent
  const total = descriptionOf(parent).batch?.runs.length
  if (total === undefined) return
  setResult({ record, children: await store.childrenOf(record.id), total }, record.endedAt ?? record.startedAt)
  await store.save(record)
  findCluster(record.cluster)?.publishRun(record)
}
