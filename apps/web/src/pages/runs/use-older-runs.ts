import type { RunRow } from '@steward/contracts'
import { useState } from 'react'
import { api, useIsClusterAdmin, useSubmit } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

const surelyOnOnePage = 50
const nothingLoaded = { rows: [] as readonly RunRow[], before: Number.MAX_SAFE_INTEGER, isComplete: false }

/** The runs before the live list, loaded a page at a time. `rows` has both. */
export function useOlderRuns(newest: readonly RunRow[]) {
  const cluster = useClusterId()
  const [loaded, setLoaded] = useState({ cluster, ...nothingLoaded })
  const older = loaded.cluster === cluster ? loaded : nothingLoaded
  const rows = [...new Map([...older.rows, ...newest].map((run) => [run.id, run])).values()]
  // An unfinished run is listed at any age, so it says nothing about where the page ends.
  const finished = rows.filter(({ parent, endedAt }) => parent === null && endedAt !== null)
  const { busy, error, run } = useSubmit(async () => {
    const before = Math.min(older.before, ...finished.map(({ id }) => id))
    const page = await api.listRuns({ params: { cluster }, query: { before } })
    // The present rows are kept, because new runs push the oldest of them out of the live list.
    setLoaded({
      cluster,
      rows: [...page, ...finished],
      before: page.at(-1)?.id ?? before,
      isComplete: page.length === 0,
    })
  })
  // Other users only get their part of the newest runs, which may be none of them.
  const isWholeHistory = useIsClusterAdmin(cluster) && finished.length < surelyOnOnePage
  return { rows, mayHaveOlder: !isWholeHistory, isComplete: older.isComplete, busy, error, load: run }
}
