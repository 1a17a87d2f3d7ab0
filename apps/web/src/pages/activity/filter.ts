import type { TaskRow } from '@steward/contracts'
import { type Sort, sortRows, type SortValue } from '../../ui/index.ts'
import { isAboutGuest } from './task-types.ts'

export type TaskFilter = {
  q?: string
  state?: string
  node?: string
  type?: string
  user?: string
  guest?: string
}

export const taskFilters = ['running', 'failed', 'warnings', 'ok', 'unknown'] as const
export type TaskFilterState = (typeof taskFilters)[number]

/** Tasks that are only listed as running because their node is offline count as unknown. */
export const taskFilterStateOf = (task: TaskRow): TaskFilterState => (task.unconfirmed ? 'unknown' : task.state)

export const taskGuestId = (task: TaskRow): string | null =>
  isAboutGuest(task.type, task.subject) ? task.subject : null

export const taskUserId = (task: TaskRow): string => (task.token === null ? task.user : `${task.user}!${task.token}`)

/** `textOf` returns the displayed text of a task, so that a search finds it in the user's language. */
export function filterTasks(
  tasks: readonly TaskRow[],
  filter: TaskFilter,
  textOf: (task: TaskRow) => string,
): readonly TaskRow[] {
  const terms = (filter.q ?? '').toLowerCase().split(/\s+/).filter(Boolean)
  return tasks.filter((task) => {
    if (filter.state !== undefined && taskFilterStateOf(task) !== filter.state) return false
    if (filter.node !== undefined && task.node !== filter.node) return false
    if (filter.type !== undefined && task.type !== filter.type) return false
    if (filter.user !== undefined && task.user !== filter.user) return false
    if (filter.guest !== undefined && taskGuestId(task) !== filter.guest) return false
    if (terms.length === 0) return true
    const text = [textOf(task), task.type, task.subject, task.node, taskUserId(task), task.exit ?? '']
      .join('\n')
      .toLowerCase()
    return terms.every((word) => text.includes(word))
  })
}

const values: Readonly<Record<string, (task: TaskRow) => SortValue>> = {
  what: (task) => task.type,
  subject: (task) => task.subject,
  state: (task) => taskFilters.indexOf(taskFilterStateOf(task)),
  node: (task) => task.node,
  user: taskUserId,
  // Negated, so that the first click sorts newest first.
  start: (task) => -task.startedAt,
  took: (task) => (task.endedAt === null ? null : task.startedAt - task.endedAt),
}
export const isSortable = (column: string): boolean => column in values

/** By default, running tasks come first, then the newest. */
export function sortTasks(tasks: readonly TaskRow[], sort: Sort | null): TaskRow[] {
  const valueOf = sort === null ? undefined : values[sort.column]
  if (valueOf && sort) return sortRows(tasks, valueOf, sort.descending)
  const rank = (task: TaskRow) => (taskFilterStateOf(task) === 'running' ? 0 : 1)
  return tasks.toSorted((a, b) => rank(a) - rank(b) || b.startedAt - a.startedAt)
}
