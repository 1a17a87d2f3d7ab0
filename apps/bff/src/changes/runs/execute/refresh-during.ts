import { clusterStopOf, isStepFinished, type RunRecord } from '@steward/runbooks'
import type { Cluster } from '../../../clusters/cluster.ts'

/**
 * Lets the cluster state catch up while a shutdown of everything brings things back. Called after each step.
 *
 * Polling has backed off during the outage. And the rules report again as soon as the run has ended, when the last poll
 * may still show HA disarmed, so the run's last step waits for a new one.
 */
export async function refreshDuringRun(
  run: RunRecord,
  cluster: Pick<Cluster, 'connection' | 'wake' | 'anyPoller'>,
): Promise<void> {
  if (clusterStopOf(run)?.progress?.phase !== 'starting') return
  const last = run.steps.at(-1)
  const isEnding = last !== undefined && isStepFinished(last)
  if (isEnding || cluster.connection().state.state !== 'connected') cluster.wake()
  if (isEnding) await cluster.anyPoller()?.listsNow()
}
