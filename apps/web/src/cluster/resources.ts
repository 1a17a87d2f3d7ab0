import { resourceCatalog, resourceKinds, type ResourceKind } from '@steward/contracts'
import { apiQuery } from '../api/index.ts'
import { localeOf, type T } from '../messages/index.ts'

/** The lists of a tab, such as `cluster/pools`. */
export const resourcesOn = (page: string): ResourceKind[] =>
  resourceKinds.filter((kind) => resourceCatalog[kind].list?.page === page)

export function resourceNoun(t: T, kind: ResourceKind, count = 1): string {
  const { noun } = resourceCatalog[kind]
  return noun[count === 1 ? 'one' : 'other'][localeOf(t)]
}

/** The noun at the start of a heading. */
export const resourceLabel = (t: T, kind: ResourceKind, count = 1): string =>
  resourceNoun(t, kind, count).replace(/^./, (first) => first.toUpperCase())

export const resourceQuery = (
  cluster: string,
  kind: ResourceKind,
  scope?: string,
  page: { limit?: string; filter?: string } = {},
) => ({
  ...apiQuery('listEntries', { params: { cluster, kind }, query: { scope, ...page } }),
  staleTime: 10_000,
})
