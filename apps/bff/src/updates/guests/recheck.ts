import type { GuestRow } from '@steward/contracts'
import { latestInstallations, needsUser } from '@steward/runbooks'
import type { Actor } from '../../users/access/actor.ts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { canStart } from '../../changes/runs/batch/plan-batch.ts'
import type { RunService } from '../../changes/runs/service.ts'
import type { AccessCheck } from '../../changes/schedules/access.ts'
import { mayEnterGuest } from './schedule.ts'
import { failingApplicationsIn } from './failing-applications.ts'
import type { UpdateRecords } from './records.ts'
import { isOutdated, noteRollbacksAndRestores } from './went-back.ts'

type Deps = {
  clock: Clock
  log: Log
  records: UpdateRecords
  checkAccess: AccessCheck
  runs: Pick<RunService, 'plan' | 'start'>
  readApplications: (actor: Actor, vmid: number) => Promise<void>
  clusters: () => readonly Cluster[]
  schedules: () => readonly RecurringSchedule[]
}

/** The time that a guest's services get after its start. */
const bootSec = 90
/** A failure that has lasted for hours is read less often, because each reading runs Compose for every project. */
const rereadSec = (failingSec: number): number => Math.min(Math.max(120, failingSec / 4), 900)

/**
 * Reads guests again before their next daily check, with its token: one that an update has left broken after each of
 * its starts, one that has been rolled back or restored, and one with a failing application until that works.
 */
export function createRecheck({
  clock,
  log,
  records,
  checkAccess,
  runs,
  readApplications,
  clusters,
  schedules,
}: Deps): () => Promise<void> {
  const checkedAt = new Map<string, number>()
  const failing = new Map<string, { since: number; readAt: number }>()
  const keyOf = (cluster: Cluster, { vmid }: GuestRow): string => `${cluster.record.id} ${vmid}`

  function mayRead(cluster: Cluster, { vmid, startedAt, state }: GuestRow): boolean {
    if (!(records.guest(cluster, vmid) ?? records.host(cluster, vmid))) return false
    if (state !== 'running' || !startedAt || unixSeconds(clock) - startedAt < bootSec) return false
    return !records.forRun(cluster, null).isUpdating(vmid)
  }

  function isCheckDue(cluster: Cluster, guest: GuestRow): boolean {
    const { vmid, startedAt } = guest
    const [stored, host] = [records.guest(cluster, vmid), records.host(cluster, vmid)]
    if (!startedAt || startedAt <= (checkedAt.get(keyOf(cluster, guest)) ?? 0)) return false
    if (isOutdated(stored) || isOutdated(host)) return true
    return latestInstallations(records.reports(cluster, vmid).map(({ report }) => report)).some((last) => {
      const seenAt = last.application ? host && (host.listing?.checkedAt ?? 0) : stored && (stored.count?.at ?? 0)
      return needsUser(last) && seenAt !== null && startedAt > seenAt
    })
  }

  async function actorFor(cluster: Cluster, guest: GuestRow): Promise<Actor | null> {
    const schedule = schedules().find((candidate) => mayEnterGuest(candidate, cluster, guest))
    const access = schedule && (await checkAccess(schedule, cluster))
    return access && 'actor' in access ? access.actor : null
  }

  async function recheck(cluster: Cluster, guest: GuestRow): Promise<void> {
    const [now, key] = [unixSeconds(clock), keyOf(cluster, guest)]
    checkedAt.set(key, now)
    const actor = await actorFor(cluster, guest)
    if (!actor) return
    const request = { runbook: 'guest-update-check', input: { vmids: [guest.vmid] } }
    const plan = await runs.plan(actor, request)
    if (canStart({ plan }))
      await runs.start(actor, { ...request, hash: plan.hash, key: `recheck:${guest.vmid}-${now}` })
    else if (plan.busyWith !== null) checkedAt.delete(key)
  }

  /** Without a run, which would fill the list of changes, and without asking the registries. */
  async function rereadIfFailing(cluster: Cluster, guest: GuestRow): Promise<void> {
    const [now, key] = [unixSeconds(clock), keyOf(cluster, guest)]
    const host = records.host(cluster, guest.vmid)
    if (!host?.listing || failingApplicationsIn(host).length === 0) return void failing.delete(key)
    const { since, readAt } = failing.get(key) ?? { since: now, readAt: 0 }
    const isDue = Math.abs(now - Math.max(readAt, host.listing.listedAt)) >= rereadSec(now - since)
    const isFree = !guest.beingChanged && guest.lock === null
    failing.set(key, { since, readAt: isDue && isFree ? now : readAt })
    const actor = isDue && isFree && (await actorFor(cluster, guest))
    if (actor) await readApplications(actor, guest.vmid)
  }

  return async () => {
    for (const cluster of clusters()) {
      await noteRollbacksAndRestores(cluster, records)
      if (cluster.freeze) continue
      for (const guest of cluster.sharedPoller()?.clusterState().guests.values() ?? [])
        if (mayRead(cluster, guest))
          await (isCheckDue(cluster, guest) ? recheck : rereadIfFailing)(cluster, guest).catch((error: unknown) =>
            log.warn({ err: error }, 'a guest could not be checked again'),
          )
    }
  }
}
