import type { Json, RunRecord } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { Cluster } from '../../../pve/clusters/cluster.ts'
import type { Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'

export type ManyDeps = {
  clock: Clock
  log: Log
  store: RunStore
  findCluster(id: string): Cluster | null
  /** Starts one part; throws if it is refused. */
  startPart(record: RunRecord, part: StartedChild): Promise<{ id: number }>
  stopping(): boolean
}

/** The input of a part, including the values that it gets from other parts. */
export type StartedChild = {
  runbook: string
  input: unknown
  forecast?: Json
  key: string
  /** Called once it is planned: it begins when this resolves. */
  onPlanned?: () => Promise<void>
}
