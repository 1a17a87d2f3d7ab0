// When each cluster's lists were last read, even if nothing changed. Kept outside the query cache, where a quiet minute
// would re-render every list twelve times.
const lastRead = new Map<string, number>()

export const recordLastRead = (cluster: string, readAt: number): void => {
  lastRead.set(cluster, readAt)
}

export const lastReadOf = (cluster: string): number => lastRead.get(cluster) ?? 0
