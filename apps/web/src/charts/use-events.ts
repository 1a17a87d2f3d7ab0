import { useMemo } from 'react'
import { useTasks } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import type { ChartEvent } from './ChartMarks.tsx'

/** The backups that have run on a node. */
export function useBackupEvents(node: string): ChartEvent[] {
  const t = useT()
  const tasks = useTasks().rows
  return useMemo(
    () =>
      tasks
        .filter((task) => task.type === 'vzdump' && task.node === node)
        .map(({ startedAt }) => ({ time: startedAt, label: t('node:eventBackup') })),
    [tasks, node, t],
  )
}
