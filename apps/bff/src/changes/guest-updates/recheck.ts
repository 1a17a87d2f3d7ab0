import type { GuestRow } from '@steward/contracts'
import { latestInstallations, needsUser } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { canStart } from '../runs/batch/plan-batch.ts'
import type { RunService } from '../runs/service.ts'
import type { AccessCheck } from '../schedules/access.ts'
import { mayEnterGuest } from '../schedules/guest-updates.ts'
import type { UpdateRecords } from './records.ts'

type Deps = {
  clock: Clock
  log: Log
  records: UpdateRecords
  checkAccess: AccessCheck
  runs: Pick<RunService, 'plan' | 'start'>
  clusters: () => readonly Cluster[]
  schedules: () => readonly RecurringSchedule[]
}

/** The time that a guest's services get after its start. */
const bootSec = 90

/**
 * Checks a guest that an update has left broken once after each of its starts, with the token of its daily check. A
 * rollback or restore, in Steward or in PVE, then ends the problem without waiting for the next day.
 */
export function createRecheck({
  clock,
  log,
  records,
  checkAccess,
  runs,
  clusters,
  schedules,
}: Deps): () => Promise<void> {
  const checkedAt = new Map<string, number>()

  function isDue(cluster: Cluster, { vmid, startedAt, state }: GuestRow): boolean {
    const [stored, host] = [records.guest(cluster, vmid), records.host(cluster, vmid)]
    if (!(stored ?? host) || state !== 'running' || !startedAt || unixSeconds(clock) - startedAt < bootSec) return false
    const reports = records.reports(cluster, vmid)
    if (reports.some((report) => records.isRunning(report) || records.isFollowedUp(report))) return false
    return latestInstallations(reports.map(({ report }) => report)).some((last) => {
      const seenAt = last.application ? host && (host.listing?.checkedAt ?? 0) : stored && (stored.count?.at ?? 0)
      const triedAt = checkedAt.get(`${cluster.record.id} ${vmid}`) ?? 0
      return needsUser(last) && seenAt !== null && startedAt > Math.max(seenAt, triedAt)
    })
  }

  async function recheck(cluster: Cluster, guest: GuestRow) {
    const now = unixSeconds(clock)
    const key = `${cluster.record.id} ${guest.vmid}`
    checkedAt.set(key, now)
    const schedule = schedules().find((candidate) => mayEnterGuest(candidate, cluster, guest))
    const access = schedule && (await checkAccess(schedule, cluster))
    if (!access || 'lost' in access) return
    const request = { runbook: 'guest-update-check', input: { vmids: [guest.vmid] } }
    const plan = await runs.plan(access.actor, request)
    if (canStart({ plan }))
      await runs.start(access.actor, { ...request, hash: plan.hash, key: `recheck:${guest.vmid}-${now}` })
    else if (plan.busyWith !== null) checkedAt.delete(key)
  }

  return async () => {
    for (const cluster of clusters().filter(({ freeze }) => !freeze))
      for (const guest of cluster.sharedPoller()?.clusterState().guests.values() ?? [])
        if (isDue(cluster, guest))
          await recheck(cluster, guest).catch((error: unknown) =>
            log.warn({ err: error }, 'a guest could not be checked again'),
          )
  }
}
