import type { NodeRow } from '@steward/contracts'
import { type ChangelogExcerpt, changelogSince, parseAptUpdateLog } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import { useQueries } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { useClusterId, isRepositoryProblem, useFindingsBySubject } from '../../cluster/index.ts'
import type { T } from '../../messages/index.ts'
import { mergeUpdates, type MergedUpdate } from './merge-updates.ts'

/** A node fetches each changelog from its vendor, and has three workers for everybody. */
const readAtOnce = 2

export function useUpdates(nodes: readonly NodeRow[]) {
  const cluster = useClusterId()
  const online = nodes.filter((row) => reachOf(row).isMember && !row.ghost)
  const lists = useQueries({
    queries: online.map(({ name: node }) => ({
      ...pveQuery(cluster, 'nodeUpdates', { node }),
      staleTime: 60_000,
    })),
  })
  const reported = new Map(
    online.flatMap(({ name }, at) => (lists[at]?.data ? [[name, lists[at].data.data] as const] : [])),
  )
  const updates = mergeUpdates(reported)
  const news = useNews(updates)
  const fetched = useMissed(online)
  const findings = useFindingsBySubject()
  return {
    repositoryProblems: nodes.flatMap((node) => findings.node(node)).filter(isRepositoryProblem),
    reportedBy: reported,
    missed: fetched.missed,
    unrefreshed: fetched.unrefreshed,
    updates,
    news,
    isComplete: nodes.length > 0 && nodes.every(({ name }) => reported.has(name)),
    failed: online.filter((_, at) => lists[at]?.error).map(({ name }) => name),
    // Without the logs, an empty list would look like a node that is up to date.
    isLoading: lists.some(({ isPending }) => isPending) || fetched.isLoading,
  }
}
export type Updates = ReturnType<typeof useUpdates>

/** An empty list only means "up to date" if every node was read after a good refresh. */
export function describeEmptyUpdateList(
  { failed, missed, unrefreshed, isComplete, repositoryProblems }: Updates,
  t: T,
): string {
  if (failed.length > 0 || !isComplete) return t('updates:unread')
  if (repositoryProblems.length > 0) return t('updates:repositoryProblem')
  if (missed.length > 0) return t('updates:old')
  return t(unrefreshed.length > 0 ? 'updates:unrefreshed' : 'updates:none')
}

/**
 * PVE calls a refresh successful that has fetched nothing, so the log of each node's last one is read. On a busy node,
 * the cluster's own list of tasks has already forgotten the daily one.
 */
function useMissed(nodes: readonly NodeRow[]) {
  const cluster = useClusterId()
  const names = nodes.map(({ name }) => name).toSorted()
  const tasks = useQueries({
    queries: names.map((node) => ({
      ...pveQuery(cluster, 'guestTasks', { node }, { typefilter: 'aptupdate', limit: 1 }),
      staleTime: 60_000,
    })),
  })
  const last = names.flatMap((node, at) => {
    const upid = tasks[at]?.data?.data[0]?.upid
    return upid === undefined ? [] : [{ node, upid }]
  })
  const logs = useQueries({
    queries: last.map((task) => ({
      ...pveQuery(cluster, 'taskLog', task, { start: 0, limit: 500 }),
      staleTime: Infinity,
    })),
  })
  return {
    missed: last.flatMap(({ node }, at) => {
      const { missed } = parseAptUpdateLog((logs[at]?.data?.data ?? []).map(({ t }) => t))
      return missed === null ? [] : [{ node, repository: missed }]
    }),
    /** No refresh is known, so an empty list says nothing. */
    unrefreshed: names.filter((name) => last.every(({ node }) => node !== name)),
    isLoading: [...tasks, ...logs].some(({ isPending }) => isPending),
  }
}

/** The changelogs, read one after another while the page is open. */
function useNews(updates: readonly MergedUpdate[]) {
  const cluster = useClusterId()
  const requested = updates.flatMap(({ name, to: [version], nodes: [node], from }) =>
    node === undefined || version === undefined ? [] : [{ name, version, node, from }],
  )
  const options = requested.map(({ name, version, node }) => ({
    ...pveQuery(cluster, 'packageChangelog', { node }, { name, version }),
    staleTime: Infinity,
    retry: false,
  }))
  const known = useQueries({ queries: options.map((option) => ({ ...option, enabled: false })) })
  const settled = known.filter(({ data, error }) => data !== undefined || error !== null).length
  useQueries({ queries: options.slice(0, settled + readAtOnce) })
  const found = new Map<string, ChangelogExcerpt | null>(
    requested.flatMap(({ name, from }, at): [string, ChangelogExcerpt | null][] => {
      const { data, error } = known[at] ?? {}
      return data ? [[name, changelogSince(data.data, from)]] : error ? [[name, null]] : []
    }),
  )
  return { found, isReading: settled < requested.length }
}
