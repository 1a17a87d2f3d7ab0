import type { OnFailure, RollbackCoverage, TranslatableMessage } from '@steward/contracts'
import type {
  ApplicationAction,
  ApplicationJob,
  ApplicationListing,
  ComposeProject,
  DockerContainer,
  DockerInventory,
} from './application-reports.ts'
import type { PageState } from './guest-update.ts'
import type { GuestLocation } from './guest.ts'

export type ListedProject = ComposeProject & { coverage: RollbackCoverage }

/** The last listing of a guest. Its mounts are only kept as each project's coverage. */
export type StoredListing = Omit<DockerInventory, 'projects'> & {
  projects: ListedProject[]
  listedAt: number
  /** When the registries were last asked. */
  checkedAt: number | null
}

/** What Steward has stored about a guest whose applications are turned on. */
export type StoredApplications = {
  choices: readonly { name: string; onFailure: OnFailure | null; webPage: string | null }[]
  listing: StoredListing | null
  /** Why the last listing failed; null if it succeeded. */
  obstacle: TranslatableMessage | null
}

/** Steward's own records. The reports of updates are among those of `GuestUpdateRecords`. */
export type ApplicationRecords = {
  /** null while applications are off for the guest. */
  stored(vmid: number): Promise<StoredApplications | null>
  saveListing(vmid: number, found: Pick<StoredApplications, 'listing' | 'obstacle'>): Promise<void>
  /** Requests the application's confirmed web page. */
  pageState(vmid: number, name: string): Promise<PageState>
}

/** Runs the update script's reading commands for Docker. Each returns null if the guest gave no readable answer. */
export type ApplicationReader = ApplicationRecords & {
  list(guest: GuestLocation): Promise<ApplicationListing | null>
  /** Also lets the guest ask its registries, which can take minutes. */
  count(guest: GuestLocation): Promise<ApplicationListing | null>
  health(guest: GuestLocation, project: string): Promise<DockerContainer[] | null>
  job(guest: GuestLocation, id: string, action: ApplicationAction): Promise<ApplicationJob | null>
}
