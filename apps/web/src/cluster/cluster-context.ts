import { createContext, use } from 'react'

/** The cluster that the page is about: the one in the URL, or else the one last viewed. */
export const ClusterContext = createContext<string | null>(null)

export function useClusterId(): string {
  const cluster = use(ClusterContext)
  if (cluster === null) throw new Error('useClusterId was called outside a cluster page')
  return cluster
}

const key = 'steward.cluster'

export function rememberCluster(cluster: string): void {
  try {
    localStorage.setItem(key, cluster)
  } catch {
    // Storage is blocked, so the first cluster is used next time.
  }
}

/** The cluster last viewed if it still exists, or else the first. */
export function currentCluster(known: readonly { id: string }[]): string | null {
  let remembered: string | null = null
  try {
    remembered = localStorage.getItem(key)
  } catch {
    // Storage is blocked: fall back to the first cluster.
  }
  return known.find(({ id }) => id === remembered)?.id ?? known[0]?.id ?? null
}

/** As `useClusterId`, for components that are also used without a cluster. */
export const useCurrentClusterId = (): string | null => use(ClusterContext)
