import type { UpdateReport } from '@steward/runbooks'
import { noGuestUpdates, type GuestUpdateSources } from '../reader-sources.ts'

/** Updates are turned on for every guest, and only the last report is kept. */
export function recordsInMemory(): GuestUpdateSources {
  const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null }
  const reports = new Map<number, UpdateReport[]>()
  return {
    ...noGuestUpdates,
    stored: async () => ({ settings, count: null, obstacle: null }),
    saveCheck: async () => undefined,
    reports: async (vmid) => reports.get(vmid) ?? [],
    saveReport: async (vmid, report) => void reports.set(vmid, [report]),
  }
}
