import type { GuestUpdateSettings, TranslatableMessage } from '@steward/contracts'
import type { PageState } from '../guest-update/health.ts'
import type { UpdateReport } from '../guest-update/report.ts'
import type { GuestHealth, InstallState, UpdateCount } from '../guest-update/script/reports.ts'
import type { GuestLocation } from './guest.ts'

/** A successful check for updates. `securitySince`: the first of an unbroken series of checks that found such fixes. */
export type StoredCount = Extract<UpdateCount, { kind: 'counted' }> & { at: number; securitySince: number | null }

export type NodeTask = { type: string; id: string; startedAt: number; isRunning: boolean }

/** What Steward has stored about a guest whose updates are turned on. */
export type StoredGuestUpdates = {
  settings: GuestUpdateSettings
  count: StoredCount | null
  /** Why the last check failed; null if it succeeded. */
  obstacle: TranslatableMessage | null
}

/** Steward's own records, which steps keep up to date. Writing them changes nothing in PVE or in a guest. */
export type GuestUpdateRecords = {
  /** null while updates are off for the guest. */
  stored(vmid: number): Promise<StoredGuestUpdates | null>
  saveCheck(vmid: number, check: Pick<StoredGuestUpdates, 'count' | 'obstacle'>): Promise<void>
  /** The guest's last updates, newest first. */
  reports(vmid: number): Promise<readonly UpdateReport[]>
  saveReport(vmid: number, report: UpdateReport): Promise<void>
  /** Whether another run is updating the guest now. */
  isUpdating(vmid: number): boolean
}

/** Runs the update script's reading commands inside guests. Each returns null if the guest gave no readable answer. */
export type GuestUpdateReader = GuestUpdateRecords & {
  /** Whether the run belongs to root@pam, the only user for whom Steward runs the script in containers. */
  mayEnterContainers: boolean
  /** Divides the times for which a guest is watched. Only the demo sets it. */
  watchSpeed?: number
  /** Refreshes the guest's package lists, which can take minutes. */
  count(guest: GuestLocation): Promise<UpdateCount | null>
  health(guest: GuestLocation): Promise<GuestHealth | null>
  installState(guest: GuestLocation, id: string): Promise<InstallState | null>
  /** The node's tasks since that time, also those of other users. */
  tasksSince(node: string, since: number): Promise<readonly NodeTask[]>
  /** The link in the guest's notes, if a user has confirmed it. */
  webPage(vmid: number, notes: string): string | null
  pageState(vmid: number, url: string): Promise<PageState>
}
