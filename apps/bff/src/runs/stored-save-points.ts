import { readSavePoint } from '@steward/runbooks'
import type { RunStore } from '../store/runs.ts'

/** The save points that this installation has made in a cluster, whether or not their snapshots still exist. */
export const storedSavePoints = async (store: Pick<RunStore, 'ofRunbooks'>, cluster: string) =>
  (await store.ofRunbooks(['save-point'])).flatMap(
    (record) => (record.cluster === cluster && readSavePoint(record)) || [],
  )
