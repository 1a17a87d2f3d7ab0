import type { CallReply } from '@steward/pve-client'
import type { RunRecord } from '@steward/runbooks'
import type { Cluster } from '../../../clusters/cluster.ts'
import { settingsChangedByRun } from '../../../history/versions/related.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'

/** Hands the last configuration that a run has read to the poller, which would otherwise read it again at once. */
export function createVerifiedConfig(clock: Clock, cluster: Pick<Cluster, 'sharedPoller'>) {
  let last: { id: string; rows: CallReply<'qemuPending'>; readAt: number } | null = null
  return {
    note: (vmid: number, rows: CallReply<'qemuPending'>): void => {
      last = { id: String(vmid), rows, readAt: unixSeconds(clock) }
    },
    /** Every write and wait outdates it. */
    forget: (): void => {
      last = null
    },
    handOver: (run: RunRecord): void => {
      if (!last || run.state !== 'succeeded' || !run.steps.some(({ intent }) => intent)) return
      const { id, ...reading } = last
      const poller = cluster.sharedPoller()
      const isReadNext = settingsChangedByRun(run).some(({ kind, subject }) => kind === 'guest' && subject === id)
      if (isReadNext && poller?.clusterState().guests.has(id)) poller.gathered().verifiedConfigs.set(id, reading)
    },
  }
}
