import type { RunReply } from '@steward/contracts'
import { useQueries } from '@tanstack/react-query'
import { apiQuery } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { useRuns } from '../../../runs/index.ts'

/** The rebuilds of a node from the settings that were saved at this time, newest first. */
export function useRebuilds(node: string, savedAt: number | undefined): { runs: RunReply[]; isPending: boolean } {
  const cluster = useClusterId()
  const rows = useRuns().rows.filter(
    ({ runbook, subject, startedAt }) =>
      runbook === 'node-rebuild' && subject.id === node && startedAt >= (savedAt ?? Infinity),
  )
  const queries = useQueries({
    queries: rows.map(({ id }) => apiQuery('readRun', { params: { cluster, run: String(id) } })),
  })
  const runs = queries
    .flatMap(({ data }) => (data && data.rebuild?.savedAt === savedAt ? data : []))
    .toSorted((a, b) => b.id - a.id)
  return { runs, isPending: queries.some(({ isPending }) => isPending) }
}
