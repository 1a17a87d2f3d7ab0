import type { Json, RunRecord } from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { Cluster } from '../../../clusters/cluster.ts'
import type { Clock } from '../../../runtime/clock.ts'
import type { Log } from '../../../runtime/log.ts'

export type BatchDeps = {
  clock: Clock
  log: Log
  store: RunStore
  findCluster(id: string): Cluster | null
  /** Starts one child run; throws if it is refused. */
  startChild(record: RunRecord, child: StartedChild): Promise<{ id: number }>
  /** Aborts when the next child run ends or has to wait. */
  nextChildStop(): AbortSignal
  stopping(): boolean
}

/** The input of a child run, including the values that it gets from other child runs. */
export type StartedChild = {
  runbook: string
  input: unknown
  forecast?: Json
  key: string
  /** Called once the child run is planned. The child run starts when the promise resolves. */
  onPlanned?: () => Promise<void>
}
