import { lostDisksAfter, type RunRecord } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import { z } from 'zod'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ConnectionService } from '../../clusters/connections/service.ts'
import { reinstalledAt } from '../installations/installations.ts'
import type { SettingsSaver } from '../saved-settings/saver.ts'
import { createSightings, endpointOf } from '../saved-settings/sightings.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { ReadOnlyAccessCode } from '../../users/sessions/setup-gate.ts'
import type { Runs } from '../../wiring/run-services.ts'
import { remainingLostDisks } from '../installations/lost-disks.ts'

type Deps = {
  clock: Clock
  log: Log
  accessCode: ReadOnlyAccessCode
  runs: Pick<Runs, 'executor' | 'store' | 'reinstalledSchedules'>
  connections: Pick<ConnectionService, 'takeIn'>
  settingsSaver: Pick<SettingsSaver, 'saveNow'>
}

const rebuildId = 'node-rebuild'
const RebuildInput = z.object({ node: z.string() })

export const hasRebuilt = (
  run: Pick<RunRecord, 'cluster' | 'state' | 'input' | 'endedAt'>,
  cluster: string,
  { node, since }: Pick<NodeInstallation, 'node' | 'since'>,
): boolean =>
  run.cluster === cluster &&
  run.state === 'succeeded' &&
  RebuildInput.safeParse(run.input).data?.node === node &&
  (run.endedAt ?? 0) >= since

/** Follows reinstalled nodes from their first sign to the end of their rebuild. */
export function createReinstallFollower({
  clock,
  log,
  accessCode,
  runs,
  connections,
  settingsSaver,
}: Deps): (cluster: Cluster) => Promise<void> {
  const look = createSightings(clock)
  /** Searching the runs is slow, and a problem that is ignored stays for good. */
  let searched = new WeakSet<NodeInstallation>()
  runs.executor.onSettled(({ runbook }) => {
    if (runbook === rebuildId) searched = new WeakSet()
  })

  async function follow(cluster: Cluster, known: NodeInstallation): Promise<void> {
    const { installations, record } = cluster
    const { node } = known
    const poller = known.lostDisks?.length ? cluster.sharedPoller() : null
    if (poller && reachOf(poller.clusterState().nodes.get(node)).isMember && !poller.status().firstLook)
      await installations.update(node, { lostDisks: remainingLostDisks(known, poller) })
    const at = reinstalledAt(known)
    if (at === null) return
    if (known.schedulesPausedFor !== at && (await runs.reinstalledSchedules.pause(cluster, known)))
      await installations.update(node, { schedulesPausedFor: at })
    if (known.sightedAt !== null || searched.has(known)) return
    searched.add(known)
    const rebuild = (await runs.store.ofRunbooks([rebuildId])).find((run) => hasRebuilt(run, record.id, known))
    if (rebuild) {
      await installations.update(node, { needsRebuild: false, lostDisks: lostDisksAfter(rebuild) })
      // The daily round makes up for a failure.
      void settingsSaver.saveNow(cluster, node).catch(() => undefined)
    }
    const endpoint = endpointOf(cluster, known)
    // The cluster vouches for the certificate of a member that has joined again.
    if (known.marks.isMember && endpoint?.from === 'person')
      await connections.takeIn(record.id, { ...endpoint, node }, { user: 'Steward', address: 'localhost' })
  }

  return async (cluster) => {
    const before = cluster.installations.sighted()
    await look(cluster)
    // The log may have lost the code from Steward's start, and has none at all after the set-up.
    if (!before && cluster.installations.sighted()?.isMember === false)
      log.warn(`${cluster.record.name} was reinstalled. The code that connects it again: ${accessCode.current()}`)
    for (const known of cluster.installations.all()) await follow(cluster, known)
  }
}
