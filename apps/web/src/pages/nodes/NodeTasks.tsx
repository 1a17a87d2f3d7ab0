import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { ClusterFrame, OwnTasksNote, useClusterId, useTasks } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { DataTable, Section } from '../../ui/index.ts'
import { sortTasks, taskColumns, useGuestNames } from '../activity/index.ts'

const maxShown = 8

export function NodeTasks({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const source = useTasks()
  const names = useGuestNames()
  const rows = useMemo(
    () =>
      sortTasks(
        source.rows.filter((task) => task.node === node.name),
        null,
      ).slice(0, maxShown),
    [source.rows, node.name],
  )
  const columns = useMemo(
    () => taskColumns(t, { cluster, names, sortable: false }).filter(({ id }) => id !== 'node'),
    [t, cluster, names],
  )
  return (
    <Section label={t('node:tasks')} small={t('node:tasksSmall')}>
      <ClusterFrame source={source}>
        {rows.length === 0 ? (
          <p className="text-sm text-ink-2">{t('node:tasksNone')}</p>
        ) : (
          <DataTable label={t('node:tasks')} dense columns={columns} rows={rows} keyOf={({ id }) => id} />
        )}
      </ClusterFrame>
      <OwnTasksNote />
      <p className="text-sm pt-2.5">
        <Link {...paths.activity(cluster)} search={{ node: node.name }} className="link">
          {t('node:tasksAll')}
        </Link>
      </p>
    </Section>
  )
}
