import type { GuestUpdateSettings } from '@steward/contracts'
import { latestInstallations, type GuestUpdateRecords, type RunRecord, type UpdateReport } from '@steward/runbooks'
import type {
  ApplicationHost,
  EnabledGuest,
  GuestUpdateStore,
  StoredReport,
} from '../../data/store/tables/guest-updates.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'

export type ClusterRef = Pick<Cluster, 'record' | 'identities' | 'publishChange'>

type HostChanges = Partial<Pick<ApplicationHost, 'choices' | 'listing' | 'obstacle'>>

/** The settings, checks and reports of guest updates. Those of a former guest with the same VMID are never returned. */
export type UpdateRecords = {
  guest(cluster: ClusterRef, vmid: number): EnabledGuest | null
  /** null while the guest's applications are turned off. */
  host(cluster: ClusterRef, vmid: number): ApplicationHost | null
  /** Turns them on if they were off. null turns them off. */
  saveHost(cluster: ClusterRef, vmid: number, changes: HostChanges | null): Promise<void>
  /** Of the packages and of all applications, newest first. */
  reports(cluster: ClusterRef, vmid: number): StoredReport[]
  /** null turns updates off. */
  saveSettings(cluster: ClusterRef, vmid: number, settings: GuestUpdateSettings | null): Promise<void>
  isRunning(report: Pick<StoredReport, 'run'>): boolean
  /** Whether a later run is rolling the update back, or checking it again. */
  isFollowedUp(report: StoredReport): boolean
  /** The records as a run uses them. `run` is null for a plan. */
  forRun(cluster: ClusterRef, run: number | null): GuestUpdateRecords
  forget(cluster: string): Promise<void>
}

type Deps = { clock: Clock; store: GuestUpdateStore; liveRun: (id: number) => RunRecord | null }

export const keptReports = 5
/** A clean-up decides by the update's report, and may be scheduled up to 30 days late. */
const keptAtLeastSec = 35 * 86_400

const followUps: readonly string[] = ['application-rollback', 'application-recheck']

const keyOf = ({ cluster, vmid }: { cluster: string; vmid: number }): string => `${cluster} ${vmid}`
const keyIn = ({ record }: ClusterRef, vmid: number): string => keyOf({ cluster: record.id, vmid })
const sinceOf = ({ identities }: ClusterRef, vmid: number): number => identities.originOf(String(vmid)).since

export async function createUpdateRecords({ clock, store, liveRun }: Deps): Promise<UpdateRecords> {
  const guests = new Map((await store.guests()).map((guest) => [keyOf(guest), guest]))
  const hosts = new Map((await store.hosts()).map((host) => [keyOf(host), host]))
  const reports = Map.groupBy(await store.reports(), keyOf)

  async function saveGuest(cluster: ClusterRef, guest: EnabledGuest) {
    guests.set(keyOf(guest), guest)
    await store.saveGuest(guest)
    cluster.publishChange('guest-updates')
  }

  async function saveReport(cluster: ClusterRef, saved: StoredReport) {
    const others = (reports.get(keyOf(saved)) ?? []).filter(({ report }) => report.label !== saved.report.label)
    const all = [saved, ...others].toSorted((a, b) => b.run - a.run)
    // The versions that broke a guest must stay known, however many updates have skipped them since.
    const installing = latestInstallations(all.map(({ report }) => report))
    const expired = all
      .filter(({ report }) => report.application?.name === saved.report.application?.name)
      .slice(keptReports)
      .filter(({ at, report }) => !installing.includes(report) && at < unixSeconds(clock) - keptAtLeastSec)
    await store.saveReport(saved)
    for (const report of expired) await store.removeReport(report)
    reports.set(
      keyOf(saved),
      all.filter((report) => !expired.includes(report)),
    )
    cluster.publishChange('guest-updates')
  }

  function withFollowUp(report: UpdateReport, run: number | null): UpdateReport {
    if (run === null || !report.application || !followUps.includes(liveRun(run)?.runbook ?? '')) return report
    return { ...report, application: { ...report.application, followUpRun: run } }
  }

  const records: UpdateRecords = {
    guest(cluster, vmid) {
      const guest = guests.get(keyIn(cluster, vmid))
      return guest && guest.guestSince === sinceOf(cluster, vmid) ? guest : null
    },
    host(cluster, vmid) {
      const host = hosts.get(keyIn(cluster, vmid))
      return host && host.guestSince === sinceOf(cluster, vmid) ? host : null
    },
    async saveHost(cluster, vmid, changes) {
      const key = { cluster: cluster.record.id, vmid }
      const fresh = { ...key, guestSince: sinceOf(cluster, vmid), choices: [], listing: null, obstacle: null }
      const host = changes && { ...(records.host(cluster, vmid) ?? fresh), ...changes }
      if (host) hosts.set(keyOf(key), host)
      else hosts.delete(keyOf(key))
      await (host ? store.saveHost(host) : store.removeHost(key))
      cluster.publishChange('guest-updates')
    },
    reports: (cluster, vmid) =>
      (reports.get(keyIn(cluster, vmid)) ?? []).filter(({ at }) => at >= sinceOf(cluster, vmid)),
    async saveSettings(cluster, vmid, settings) {
      const key = { cluster: cluster.record.id, vmid }
      const fresh = { ...key, guestSince: sinceOf(cluster, vmid), count: null, obstacle: null }
      if (settings)
        return saveGuest(cluster, { ...(records.guest(cluster, vmid) ?? fresh), settings, rollbackWithdrawnAt: null })
      guests.delete(keyOf(key))
      await store.removeGuest(key)
      cluster.publishChange('guest-updates')
    },
    isRunning: ({ run }) => ['running', 'paused'].includes(liveRun(run)?.state ?? ''),
    isFollowedUp: ({ report: { application } }) =>
      application?.followUpRun !== undefined && records.isRunning({ run: application.followUpRun }),
    forRun: (cluster, run) => ({
      stored: async (vmid) => records.guest(cluster, vmid),
      async saveCheck(vmid, check) {
        const guest = records.guest(cluster, vmid)
        if (guest) await saveGuest(cluster, { ...guest, ...check, output: check.output })
      },
      reports: async (vmid) => records.reports(cluster, vmid).map(({ report }) => report),
      async saveReport(vmid, report) {
        const known = records.reports(cluster, vmid).find((candidate) => candidate.report.label === report.label)
        if (known)
          return saveReport(cluster, { ...known, report: withFollowUp(report, run === known.run ? null : run) })
        if (run === null) throw new TypeError('only a run begins a report')
        await saveReport(cluster, { cluster: cluster.record.id, vmid, run, at: unixSeconds(clock), report })
      },
      isUpdating: (vmid) =>
        records
          .reports(cluster, vmid)
          .some((report) => (report.run !== run && records.isRunning(report)) || records.isFollowedUp(report)),
    }),
    async forget(cluster) {
      await store.forget(cluster)
      for (const map of [guests, hosts, reports])
        for (const key of map.keys()) if (key.startsWith(`${cluster} `)) map.delete(key)
    },
  }
  return records
}
