import type { RunReply } from '@steward/contracts'
import { rulesStatedBy } from '@steward/runbooks'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { Viewer } from '../../users/access/actor.ts'

/** A run that is opened later is history, and its problems have been sent by then. */
const recentSec = 600

/** Keeps what a user is reading on the page of their own run from being notified as well. */
export async function noteShownByRun(
  { user, cluster }: Viewer,
  run: RunReply,
  store: Pick<RunStore, 'childrenOf'>,
  now: number,
): Promise<void> {
  if (run.user !== user || run.token || run.planned || now - (run.endedAt ?? now) > recentSec) return
  const hasFailedChild = run.runs.some(({ state }) => state === 'failed' || state === 'needs-attention')
  const children = hasFailedChild ? await store.childrenOf(run.id) : []
  const steps = [...run.steps, ...children.flatMap(({ record }) => record.steps)]
  const tasks = steps.flatMap(({ state, upid }) => (state === 'failed' && upid !== null ? upid : []))
  const rules = rulesStatedBy(run.checks)
  const subjects = [run, ...run.runs].flatMap(({ subject }) => (subject.kind === 'guest' ? subject.id : []))
  const vmids = [...subjects, ...run.result.created.map(({ vmid }) => String(vmid))]
  if (tasks.length + rules.length > 0) cluster.noteShown({ run: run.id, tasks, rules, vmids })
}
