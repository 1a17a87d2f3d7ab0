import type { ApplicationSettings } from '@steward/contracts'
import type { StoredApplications, StoredGuestUpdates, UpdateReport } from '@steward/runbooks'
import type { Database } from '../database.ts'

type GuestKey = { cluster: string; vmid: number }

export type EnabledGuest = GuestKey &
  StoredGuestUpdates & {
    /** Distinguishes the guest from earlier ones with the same VMID. */
    guestSince: number
    /** When an update of Steward turned the automatic rollback off; null once a user has saved the settings. */
    rollbackWithdrawnAt: number | null
  }

export type StoredReport = GuestKey & { run: number; at: number; report: UpdateReport }

/** `isTrusted`: an administrator has confirmed the web page, so Steward may request it. */
export type ApplicationChoice = ApplicationSettings & { name: string; isTrusted: boolean }
export type ApplicationHost = GuestKey &
  Omit<StoredApplications, 'choices'> & { guestSince: number; choices: readonly ApplicationChoice[] }

export type GuestUpdateStore = {
  /** The guests whose applications are turned on. */
  hosts(): Promise<ApplicationHost[]>
  saveHost(host: ApplicationHost): Promise<void>
  removeHost(guest: GuestKey): Promise<void>
  guests(): Promise<EnabledGuest[]>
  saveGuest(guest: EnabledGuest): Promise<void>
  removeGuest(guest: GuestKey): Promise<void>
  /** Newest first. */
  reports(): Promise<StoredReport[]>
  saveReport(report: StoredReport): Promise<void>
  removeReport(report: StoredReport): Promise<void>
  forget(cluster: string): Promise<void>
}

export const guestUpdateStore = (database: Database): GuestUpdateStore => ({
  async hosts() {
    const rows = await database.selectFrom('guest_applications').selectAll().execute()
    return rows.map(({ cluster, vmid, record }) => ({ ...JSON.parse(record), cluster, vmid }))
  },
  async saveHost({ cluster, vmid, ...record }) {
    await database
      .replaceInto('guest_applications')
      .values({ cluster, vmid, record: JSON.stringify(record) })
      .execute()
  },
  async removeHost({ cluster, vmid }) {
    await database.deleteFrom('guest_applications').where('cluster', '=', cluster).where('vmid', '=', vmid).execute()
  },
  async guests() {
    const rows = await database.selectFrom('guest_updates').selectAll().execute()
    return rows.map(
      ({
        cluster,
        vmid,
        guest_since: guestSince,
        settings,
        count,
        obstacle,
        output,
        rollback_withdrawn_at: rollbackWithdrawnAt,
      }) => ({
        cluster,
        vmid,
        guestSince,
        rollbackWithdrawnAt,
        settings: JSON.parse(settings),
        count: JSON.parse(count ?? 'null'),
        obstacle: JSON.parse(obstacle ?? 'null'),
        output: output ?? undefined,
      }),
    )
  },
  async saveGuest({ cluster, vmid, guestSince, settings, count, obstacle, output = null, rollbackWithdrawnAt }) {
    const json = {
      settings: JSON.stringify(settings),
      count: count && JSON.stringify(count),
      obstacle: obstacle && JSON.stringify(obstacle),
    }
    await database
      .replaceInto('guest_updates')
      .values({ cluster, vmid, guest_since: guestSince, rollback_withdrawn_at: rollbackWithdrawnAt, output, ...json })
      .execute()
  },
  async removeGuest({ cluster, vmid }) {
    await database.deleteFrom('guest_updates').where('cluster', '=', cluster).where('vmid', '=', vmid).execute()
  },
  async reports() {
    const rows = await database.selectFrom('guest_update_reports').selectAll().orderBy('run', 'desc').execute()
    return rows.map(({ cluster, vmid, run, at, report }) => ({ cluster, vmid, run, at, report: JSON.parse(report) }))
  },
  async saveReport({ report, ...row }) {
    await database
      .replaceInto('guest_update_reports')
      .values({ ...row, label: report.label, report: JSON.stringify(report) })
      .execute()
  },
  async removeReport({ cluster, vmid, report }) {
    await database
      .deleteFrom('guest_update_reports')
      .where('cluster', '=', cluster)
      .where('vmid', '=', vmid)
      .where('label', '=', report.label)
      .execute()
  },
  async forget(cluster) {
    await database.deleteFrom('guest_applications').where('cluster', '=', cluster).execute()
    await database.deleteFrom('guest_updates').where('cluster', '=', cluster).execute()
    await database.deleteFrom('guest_update_reports').where('cluster', '=', cluster).execute()
  },
})
