import type { RunRow } from '@steward/contracts'
import type { ListedRun, RunHistory } from '../../data/store/tables/run-history.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { RunScope, StoredRun } from '../../data/store/tables/stored-run.ts'
import { canSeeRun, canSeeScope, scopeOf, type Viewer } from '../../users/access/actor.ts'
import type { RunExecutor } from './execute/run-executor.ts'
import { readChildren, rowFor, summaryOf } from './rows.ts'
import { previewRunOf } from './schedule/next-run.ts'
import type { Scheduler } from './schedule/scheduler.ts'

/** With `before`, each returns a page of older runs; an empty one is the last. */
export type RunLists = Record<'list' | 'listChildren', (viewer: Viewer, before?: number) => Promise<RunRow[]>>

type Deps = {
  store: Pick<RunStore, 'childrenOf'>
  history: Pick<RunHistory, 'list' | 'listChildren'>
  executor: Pick<RunExecutor, 'live'>
  scheduler: Pick<Scheduler, 'all'>
}

/** An active run may be ahead of its last save. */
export function asItStands(stored: StoredRun, executor: Deps['executor']): StoredRun {
  const record = executor.live(stored.record.id)
  return record ? { record, plan: stored.plan } : stored
}

const scopeOfListed = (run: ListedRun): RunScope => ('row' in run ? run.scope : scopeOf(run))

export function createRunLists({ store, history, executor, scheduler }: Deps): RunLists {
  async function rowOf(viewer: Viewer, listed: ListedRun): Promise<RunRow> {
    if ('row' in listed) return rowFor(viewer, listed)
    const run = asItStands(listed, executor)
    return rowFor(viewer, summaryOf(run, await readChildren(run, store)))
  }

  /** Passes over older pages on which the viewer sees nothing. */
  async function visibleRows(
    viewer: Viewer,
    read: (before?: number) => Promise<ListedRun[]>,
    before?: number,
  ): Promise<RunRow[]> {
    const page = await read(before)
    const visible = page.filter((run) => canSeeScope(viewer, scopeOfListed(run)))
    const oldest = page.at(-1)
    if (visible.length === 0 && oldest && before !== undefined)
      return visibleRows(viewer, read, scopeOfListed(oldest).id)
    return Promise.all(visible.map((run) => rowOf(viewer, run)))
  }

  return {
    async list(viewer, before) {
      const cluster = viewer.cluster.record.id
      const schedules = before === undefined ? scheduler.all() : []
      const previews = schedules
        .flatMap((schedule) => (schedule.cluster === cluster && !schedule.recurring ? previewRunOf(schedule) : []))
        .filter((run) => canSeeRun(viewer, run))
      const rows = [
        ...(await Promise.all(previews.map((run) => rowOf(viewer, run)))),
        ...(await visibleRows(viewer, (id) => history.list(cluster, id), before)),
      ]
      // A schedule may have fired between the two reads.
      return [...new Map(rows.map((row) => [row.id, row])).values()].toSorted((a, b) => b.id - a.id)
    },
    listChildren: (viewer, before) =>
      visibleRows(viewer, (id) => history.listChildren(viewer.cluster.record.id, id), before),
  }
}
