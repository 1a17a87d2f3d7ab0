import type { SettingsVersion } from '@steward/contracts'
import type { readPathExistence } from '@steward/runbooks'

/** The sources besides PVE's API. `shell` returns null without SSH access. */
export type FailureSources = {
  shell(node: string): Parameters<typeof readPathExistence>[2]
  /** Newest first, including a change that has only just been read. */
  versions(vmid: string): Promise<readonly SettingsVersion[]>
}
