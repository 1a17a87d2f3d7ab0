import type { RunRow } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

/** The runs before the live list, loaded a page at a time. `rows` has both. */
export function useOlderRuns(newest: readonly RunRow[]) {
  const cluster = useClusterId()
  const [loaded, setLoaded] = useState({ cluster, rows: [] as readonly RunRow[], isComplete: false })
  const older = loaded.cluster === cluster ? loaded : { rows: [], isComplete: false }
  const rows = [...new Map([...older.rows, ...newest].map((run) => [run.id, run])).values()]
  const { busy, error, run } = useSubmit(async () => {
    // An unfinished run is listed at any age, so it says nothing about where the page ends.
    const finished = rows.filter(({ parent, endedAt }) => parent === null && endedAt !== null)
    const before = Math.min(...finished.map(({ id }) => id))
    const page = await api.listRuns({ params: { cluster }, query: { before } })
    // The present rows are kept, because new runs push the oldest of them out of the live list.
    setLoaded({ cluster, rows: [...page, ...finished], isComplete: page.length === 0 })
  })
  return { rows, isComplete: older.isComplete, busy, error, load: run }
}
