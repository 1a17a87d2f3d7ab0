import { resourceCatalog, resourceKinds } from '@steward/contracts'
import { useQueries } from '@tanstack/react-query'
import { resourceLabel, resourceNoun, resourceQuery, useClusterId } from '../cluster/index.ts'
import { useT, type T } from '../messages/index.ts'
import { paths, tabsOfBackups, tabsOfCluster } from '../routes/index.ts'
import { useOfferedRunbooks } from '../runs/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import type { SearchResult } from './result.ts'
import { synonymsOf } from './synonyms.ts'

const listed = resourceKinds.flatMap((kind) => {
  const [page, tab] = resourceCatalog[kind].list?.page.split('/') ?? []
  return tab === undefined ? [] : [{ kind, page, tab }]
})

/** The entries of all editable lists, and the forms that add one. `other` translates into the other language. */
export function useResourceResults(enabled: boolean, other: T): SearchResult[] {
  const t = useT()
  const cluster = useClusterId()
  const offered = [...useOfferedRunbooks()]
  const lists = useQueries({
    queries: listed.map(({ kind }) => ({
      // There may be thousands of permissions, and they are found through their users.
      ...resourceQuery(cluster, kind, undefined, kind === 'permission' ? { limit: '1' } : {}),
      enabled,
      staleTime: 60_000,
      retry: false,
    })),
  })
  return listed.flatMap(({ kind, page, tab }, index) => {
    const list = lists[index]?.data
    const link = (page === 'cluster' ? tabsOfCluster : tabsOfBackups)(t, cluster).find(({ key }) => key === tab)?.link
    if (!list || list.absent || !link) return []
    const entries = (kind === 'permission' ? [] : list.rows).map(({ id, name, note }): SearchResult => ({
      key: `${kind} ${id}`,
      kind: 'page',
      name: `${resourceLabel(t, kind)} ${sanitizeInlineName(name, 130)}`,
      also: [id, ...(note ? [note] : []), resourceLabel(other, kind)],
      icon: 'paper',
      target: { link },
    }))
    const runbook = offered.find((id) => id === `${kind}-create`)
    if (!runbook || list.unavailable) return entries
    const add = (language: T) => language('resources:add', { noun: resourceNoun(language, kind) })
    const target = { link: paths.askRun(cluster, { runbook }) }
    return [
      ...entries,
      { key: runbook, kind: 'action', name: add(t), also: [add(other), ...synonymsOf(runbook)], icon: 'plus', target },
    ]
  })
}
