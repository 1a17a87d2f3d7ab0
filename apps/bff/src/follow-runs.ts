import { propertiesOf, traitsOf } from '@steward/contracts'
import { changesMembership, nodesJoinedByRun, type RunRecord, hasRunEnded } from '@steward/runbooks'
import type { Runs } from './wiring/run-services.ts'
import { followNodeAddress } from './membership/follow-address.ts'
import { refreshAfterRun } from './changes/runs/execute/refresh-after.ts'
import type { ClusterRegistry } from './clusters/registry.ts'
import type { SettingsVersionRecorder, VersionedObjectSelector } from './history/versions/recorder.ts'
import { settingsChangedByRun } from './history/versions/related.ts'
import type { Log } from './runtime/log.ts'
import type { Cluster } from './clusters/cluster.ts'
import { runFollowers, type FollowerDeps } from './run-followers.ts'

type Deps = FollowerDeps & {
  log: Log
  runs: Runs
  registry: ClusterRegistry
  versionKeeper: SettingsVersionRecorder
}

/** A change may have altered the cluster itself, or made a node with its own connection a member of it. */
export function followRuns({ log, runs, registry, connections, channel, versionKeeper }: Deps): void {
  const takeIn = async (run: RunRecord) => {
    for (const joined of nodesJoinedByRun(run)) await connections.takeIn(run.cluster, joined, run)
    await followNodeAddress(run, { registry, channel, connections })
  }
  async function follow(run: RunRecord, cluster: Cluster) {
    const { onSettled, onStopped } = runFollowers[run.runbook] ?? {}
    if (onSettled) await onSettled(run, cluster, { channel, connections })
    if (!hasRunEnded(run) && run.state !== 'needs-attention') return
    if (onStopped) await onStopped(run, cluster, { channel, connections })
    await refreshAfterRun(run, cluster, runs.store)
  }
  const progressOf = new WeakMap<RunRecord, string>()
  function readSettings(run: RunRecord, isBefore = false) {
    const cluster = registry.find(run.cluster)
    const read = async () => {
      const objects = settingsChangedByRun(run)
      if (cluster && objects.length > 0)
        await versionKeeper.refresh(
          cluster,
          isBefore ? objects.filter((object) => !isPolledAsPlanned(object, run, cluster)) : objects,
          0,
        )
      // What its plan has read must be stored before the next reading replaces it.
      else if (traitsOf(run.runbook).tab === 'firewall') await versionKeeper.flush()
    }
    read().catch((error: unknown) =>
      log.warn({ err: error, run: run.id }, 'the settings of a change could not be read'),
    )
  }
  runs.executor.onBegin((run) => readSettings(run, true))
  runs.executor.onSettled((run) => {
    // A run that waits is woken every few seconds, but has only written something new if a step has moved on.
    const progress = run.steps.map(({ state }) => state).join()
    if (progressOf.get(run) !== progress && run.steps.some(({ intent }) => intent)) readSettings(run)
    progressOf.set(run, progress)
    runs.removedGuests.note(run)
    const cluster = registry.find(run.cluster)
    if (changesMembership(run)) cluster?.wake()
    if (cluster)
      follow(run, cluster).catch((error: unknown) => {
        log.warn({ err: error, run: run.id }, 'the state after a change could not be applied')
      })
    takeIn(run).catch((error: unknown) => {
      log.warn({ err: error, run: run.id }, 'the connection to a node that has joined or moved could not be updated')
    })
  })
}

/** The plan's digest proves that nobody has edited the guest since the last poll. */
function isPolledAsPlanned({ kind, subject = '' }: VersionedObjectSelector, run: RunRecord, cluster: Cluster): boolean {
  const polled = cluster.sharedPoller()?.gathered().inputs.guestConfigs.read.get(subject)?.value.values['digest']
  return kind === 'guest' && polled !== undefined && polled === propertiesOf(run.facts)['digest']
}
