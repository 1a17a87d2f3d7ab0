import type { GuestUpdateSettings, RollbackCoverage, TranslatableMessage } from '@steward/contracts'
import type { ApplicationJob, PulledImage } from './application-reports.ts'
import type { GuestHealth, InstallState, UpdateCount, GuestPackage, GuestNetwork, WebPort } from './guest-reports.ts'
import type { GuestLocation } from './guest.ts'

export type CheckId = 'check' | 'check-restart' | 'check-rollback'

/** `node`: the one that has rebooted, or to which the guest has moved. */
export type Interruption = { kind: 'reboot' | 'migration'; node: string; at: number }

/** What only the update of an application has. Its `packages` are services with digests, and `install` is its `up`. */
export type ApplicationUpdate = {
  name: string
  coverage: RollbackCoverage
  /** Whether a failure is rolled back without asking. */
  rollsBack: boolean
  /** When the registries gave the answers by which it has decided. */
  countedAt?: number
  /** The last states that were seen; null until the job may have been started. */
  pull: ApplicationJob['state'] | null
  revert: ApplicationJob['state'] | null
  /** The main one first. */
  images: PulledImage[]
  /** Of the last job. */
  log: string
  /** What worked in the whole guest, which is checked after its rollback. */
  guestBefore?: Baseline
  startedAt?: number
  /** `up` has failed without replacing any container. */
  isUntouched?: true
  areTagsBack?: boolean
  /** A replaced service that fails, although no check has found it: it had failed before the update. */
  stillFailing?: string
  /** A job that the update has run with a new image, such as a migration, and that has ended with an error. */
  failedJob?: string
  /** The update before it was still undecided, so this one's snapshot may hold that damage. */
  followsFailure?: true
  isKept?: boolean
  /** A user has asked for the rollback. */
  isRolledBackByUser?: true
  isImagesOnly?: boolean
  isCleaned?: true
  /** The last run that has rolled this update back, or has checked it again. */
  followUpRun?: number
}

/** What one update has found and done so far. It is stored outside the guest, so that it survives a rollback. */
export type UpdateReport = {
  /** The time of the update's plan, as `YYYYMMDD-HHMMSS` in UTC. */
  label: string
  /** Absent for an update of packages. */
  application?: ApplicationUpdate
  packages: GuestPackage[]
  digest: string
  /** The last update went wrong, and only a user may try again. */
  isHeldBack: boolean
  /** A user has started this single update, and gets its result on the screen. */
  isAttended?: boolean
  before: Baseline | null
  /** When the snapshot or backup was begun. A rollback loses everything since. */
  savedAt: number | null
  /** The backup made instead of a snapshot, and the node that made it. */
  backup: { node: string; volid: string } | null
  /** The last state that was seen; null until the installation may have been started. */
  install: InstallState | null
  /** A reboot was requested, whatever became of it. */
  hasTriedBoot: boolean
  wasRebooted: boolean
  wasRestarted: boolean
  rollback: 'begun' | 'done' | null
  rolledBackAt?: number
  /** Settings that were edited after the snapshot, as read before the rollback. */
  editedSettings?: string[]
  verdicts: { [Id in CheckId]?: Verdict }
  /** When each check ended, or since when everything had worked. */
  verdictTimes?: { [Id in CheckId]?: number }
  /** A later check has seen everything work again. */
  isResolved: boolean
  /** What the previous update broke, and this one has not repaired. */
  stillLost?: string[]
  /** Something else has taken the guest back to its old packages. */
  wasReverted?: true
  /** When something else than this update has rolled the guest back or restored it. */
  wentBackAt?: number
  interruption?: Interruption
  /** The installation was interrupted, and started a second time. */
  wasResumed?: true
  /** When the guest was last seen being stopped, started or moved by something else than this update. */
  disturbedAt?: number
  /** Since when the guest's node has not answered. */
  awaySince?: number | null
  /** The check in progress, so that a restart of Steward does not begin its wait again. */
  watch?: { check: CheckId; since: number } | null
}

/** What worked before an update. Only this has to work afterwards. An optional list is missing if it was not read. */
export type Baseline = {
  units: string[]
  ports: number[]
  containers: { name: string; isHealthy: boolean }[]
  webPage: string | null
  network?: GuestNetwork
  webPorts?: WebPort[]
  /** The services and containers that a boot does not start. */
  startedByHand?: string[]
}

/** `unreachable`: the cause may lie outside the guest, in DNS, the network or a reverse proxy. */
export type PageState = 'up' | 'error' | 'unreachable'

/** All names read the same in every language. */
export type Verdict =
  | { kind: 'works' | 'nothing-recorded' }
  /** `undecided`: not as before, but possibly for another reason than the update. */
  | { kind: 'unknown'; undecided?: string[] }
  /** `error`: from the log of what is lost. */
  | { kind: 'broken'; lost: string[]; error?: string }

/** A successful check for updates. `securitySince`: the first of an unbroken series of checks that found such fixes. */
export type StoredCount = Extract<UpdateCount, { kind: 'counted' }> & { at: number; securitySince: number | null }

export type NodeTask = { type: string; id: string; startedAt: number; isRunning: boolean }

/** What Steward has stored about a guest whose updates are turned on. */
export type StoredGuestUpdates = {
  settings: GuestUpdateSettings
  count: StoredCount | null
  /** Why the last check failed; null if it succeeded. */
  obstacle: TranslatableMessage | null
  /** What the package manager printed then. Like a log, it can hold secrets, so no message may quote it. */
  output?: string | undefined
}

/** Steward's own records, which steps keep up to date. Writing them changes nothing in PVE or in a guest. */
export type GuestUpdateRecords = {
  /** null while updates are off for the guest. */
  stored(vmid: number): Promise<StoredGuestUpdates | null>
  saveCheck(vmid: number, check: Pick<StoredGuestUpdates, 'count' | 'obstacle' | 'output'>): Promise<void>
  /** The last updates of the guest and of its applications, newest first. */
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
  /** The guest's web page, if it answered the last regular check. */
  workingWebPage(vmid: number): string | null
  pageState(vmid: number, url: string): Promise<PageState>
}
