import { useQuery } from '@tanstack/react-query'
import { useParams, useSearch } from '@tanstack/react-router'
import { apiQuery } from './query.ts'

/** The runbook of the open form, plan or run. The page of a run loads it. */
export function usePageRunbook(): string | undefined {
  const { runbook } = useSearch({ strict: false })
  const { cluster = '', run = '' } = useParams({ strict: false })
  const { data } = useQuery({
    ...apiQuery('readRun', { params: { cluster, run } }),
    enabled: false,
    select: (reply) => reply.runbook,
  })
  return runbook ?? data
}
