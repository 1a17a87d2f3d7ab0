import type { StoredApplications, UpdateReport } from '@steward/runbooks'
import { noGuestUpdates, type GuestUpdateSources } from '../reader-sources.ts'

/** Updates are turned on for every guest, applications for those that were listed, and only the last report is kept. */
export function recordsInMemory(): GuestUpdateSources {
  const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null }
  const reports = new Map<number, UpdateReport[]>()
  const hosts = new Map<number, StoredApplications>()
  return {
    ...noGuestUpdates,
    stored: async () => ({ settings, count: null, obstacle: null }),
    saveCheck: async () => undefined,
    reports: async (vmid) => reports.get(vmid) ?? [],
    saveReport: async (vmid, report) => void reports.set(vmid, [report]),
    applications: {
      ...noGuestUpdates.applications,
      stored: async (vmid) => hosts.get(vmid) ?? null,
      saveListing: async (vmid, found) => void hosts.set(vmid, { choices: [], ...found }),
    },
  }
}
