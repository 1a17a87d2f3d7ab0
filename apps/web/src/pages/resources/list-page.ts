import { resourceCatalog, type ResourceKind } from '@steward/contracts'

export type ListPage = { limit: number; filter: string }
export const firstPage: ListPage = { limit: 25, filter: '' }

/** Short lists are loaded whole, and filtered in the browser. */
export const pageQueryOf = (kind: ResourceKind, { limit, filter }: ListPage) =>
  resourceCatalog[kind].list?.isPaged ? { limit: String(limit), ...(filter && { filter: filter.slice(0, 200) }) } : {}
