import { useMemo } from 'react'
import { ClusterFrame, OwnTasksNote, useClusterId } from '../../cluster/index.ts'
import { formatCount } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, DataTable, EmptyState, StateCountFilters } from '../../ui/index.ts'
import { ActivityHead } from './ActivityHead.tsx'
import { OlderTasks } from './OlderTasks.tsx'
import { taskColumns } from './task-columns.tsx'
import { TaskFilters } from './TaskFilters.tsx'
import { countStates, type TaskView, useTaskView } from './use-task-view.ts'

export function ActivityPage() {
  const t = useT()
  const view = useTaskView()
  const { source, rows } = view
  return (
    <>
      <ActivityHead tab="tasks" lead={<TaskSums view={view} />} />
      <OwnTasksNote />
      <ClusterFrame source={source}>
        {source.rows.length === 0 ? (
          <EmptyState title={t('activity:none')}>{t('activity:noneWhy')}</EmptyState>
        ) : (
          <>
            <TaskFilters view={view} />
            {rows.length === 0 ? (
              <EmptyState
                title={t('activity:noneFits')}
                action={<Button onClick={view.clear}>{t('activity:clear')}</Button>}
              />
            ) : (
              <TaskTable view={view} />
            )}
          </>
        )}
      </ClusterFrame>
      {!source.isLoading && <OlderTasks search={view.search} names={view.names} />}
    </>
  )
}

function TaskTable({ view }: { view: TaskView }) {
  const t = useT()
  const cluster = useClusterId()
  const { names } = view
  const columns = useMemo(() => taskColumns(t, { cluster, names, sortable: true }), [t, cluster, names])
  return (
    <DataTable
      label={t('activity:title')}
      arranged
      dense
      columns={columns}
      rows={view.rows}
      keyOf={(task) => task.id}
      sort={view.sort}
      onSort={view.setSort}
      isOld={(task) => task.unconfirmed}
    />
  )
}

const listed = ['running', 'failed', 'warnings', 'unknown'] as const

/** The task counts by state. Each count is a filter. */
function TaskSums({ view }: { view: TaskView }) {
  const t = useT()
  const counts = useMemo(() => countStates(view.source.rows), [view.source.rows])
  if (view.source.rows.length === 0) return null
  return (
    <>
      <StateCountFilters
        shown={t(view.rows.length === view.source.rows.length ? 'activity:shownAll' : 'activity:shownOf', {
          shown: formatCount(view.rows.length),
          all: formatCount(view.source.rows.length),
        })}
        sums={listed.map((state) => ({
          key: state,
          count: counts[state],
          label: t(`activity:n_${state}`, { count: counts[state] }),
          tone: state === 'failed' ? 'critical' : 'plain',
          onPick: () => view.change({ state }),
        }))}
      />
      <p className="text-xs text-ink-3">{t('activity:scope')}</p>
    </>
  )
}
