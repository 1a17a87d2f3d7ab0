import type { TaskRow } from '@steward/contracts'
import { useDeferredValue, useMemo } from 'react'
import { guestNames, type GuestNames, nameInTask, useGuests, useTasks } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { fromSort, toSort, useUrlSearch } from '../../routes/index.ts'
import type { Sort } from '../../ui/index.ts'
import { sortTasks, filterTasks, taskGuestId, isSortable, taskFilterStateOf, type TaskFilterState } from './filter.ts'
import { taskTypeLabel } from './TaskLabels.tsx'

export function useGuestNames(): GuestNames {
  const { rows } = useGuests()
  const tasks = useTasks().rows
  return useMemo(() => guestNames(rows, tasks), [rows, tasks])
}

/** The filtered and sorted tasks as the URL asks for them, and functions to change that. */
export function useTaskView() {
  const t = useT()
  const source = useTasks()
  const names = useGuestNames()
  const { search, settled, change } = useUrlSearch()
  const settledRows = useDeferredValue(source.rows)
  // Do not defer the first rows, or the list would briefly claim to be empty.
  const rows = settledRows.length === 0 ? source.rows : settledRows
  const shown = useMemo(() => {
    const textOf = (task: TaskRow) =>
      `${taskTypeLabel(task.type, t)} ${(taskGuestId(task) === null ? null : nameInTask(task, names)) ?? ''}`
    return filterTasks(rows, settled, textOf)
  }, [rows, settled, names, t])
  const sort = useMemo(() => toSort(search.sort, isSortable), [search.sort])
  const arranged = useMemo(() => sortTasks(shown, sort), [shown, sort])
  return {
    source,
    names,
    search,
    change,
    rows: arranged,
    sort: sort ?? undefined,
    setSort: (next: Sort) => change({ sort: fromSort(next) }),
    clear: () =>
      change({ q: undefined, state: undefined, node: undefined, type: undefined, user: undefined, guest: undefined }),
  }
}
export type TaskView = ReturnType<typeof useTaskView>

export function countStates(tasks: readonly TaskRow[]): Record<TaskFilterState, number> {
  const counts = { running: 0, failed: 0, warnings: 0, ok: 0, unknown: 0 }
  for (const task of tasks) counts[taskFilterStateOf(task)] += 1
  return counts
}
