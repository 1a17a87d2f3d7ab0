/** What the update script reports from inside a guest. Every string comes from the guest, so it is untrusted. */

export type PackageManager = 'apt' | 'dnf' | 'zypper' | 'apk' | 'pacman'

export type GuestPackage = {
  name: string
  /** The installed version; null for a new package, or if the package manager does not tell. */
  from: string | null
  to: string
  /** null if the package manager does not mark security fixes. */
  isSecurity: boolean | null
}

/** `name` is for display, such as "Debian 13". */
export type GuestSystem = { id: string; name: string }

export type UpdateCount =
  | {
      kind: 'counted'
      system: GuestSystem
      manager: PackageManager
      packages: GuestPackage[]
      /** Packages that the update would remove. */
      removals: string[]
      /** Packages with a newer version that stay as they are, because they are held or phased. */
      held: string[]
      /** The release that the update would move the system to, if that is not the installed one. */
      newRelease: string | null
      needsReboot: boolean | null
      /** Identifies this set of changes. `start` installs nothing if the set is different by then. */
      digest: string
    }
  | {
      kind: 'unsupported'
      system: GuestSystem | null
      reason: 'appliance' | 'no-package-manager' | 'read-only'
    }
  | {
      kind: 'failed'
      system: GuestSystem | null
      reason: 'refresh' | 'repository-changed' | 'locked' | 'interrupted' | 'confined' | 'unreadable'
      /** The last lines that explain it. */
      words: string
    }

export type GuestNetwork = {
  addresses: string[]
  /** The main address of each interface, unless it comes from DHCP or a router. */
  fixed: string[]
  /** The families that have an address from DHCP or a router. */
  leased: ('IPv4' | 'IPv6')[]
  /** The default route of each family. */
  routes: { family: 'IPv4' | 'IPv6'; name: string; isLeased: boolean }[]
}

export type WebPort = { port: number; status: number }

/** What works in a guest. A list is null or absent if it could not be read, or if the guest has no such thing. */
export type GuestHealth = {
  /** The system is still starting. */
  isBooting: boolean
  /** Running systemd or OpenRC services, and the failed ones. */
  units: { active: string[]; failed: string[] } | null
  /** Listening TCP ports, without those that the system picks at random. */
  ports: number[] | null
  /** Running Docker containers. `isHealthy` is null without a health check, and until its first result. */
  containers: { name: string; isHealthy: boolean | null; isStarting?: true }[] | null
  startedByHand?: string[]
  network?: GuestNetwork
  webPorts?: WebPort[]
  /** The last log lines of failed services and containers. The source `web` is any web server. */
  errors?: { source: string; text: string }[]
}

export type InstallState = {
  /**
   * `none`: no update with this ID was started. `changed`: the set of changes was no longer the counted one, and
   * nothing was installed. `locked`: another process kept the package manager's lock, and nothing was installed.
   * `cut-off`: its process is gone without a result.
   */
  state: 'none' | 'running' | 'succeeded' | 'failed' | 'changed' | 'locked' | 'cut-off'
  /** After the end: how many packages could still be installed, held ones aside; null if unknown. */
  remaining: number | null
  /** After the end; null if unknown. */
  needsReboot: boolean | null
  /** After the end: the processes that still use a replaced library. */
  outdated?: string[]
  /** The end of the log, as plain text. */
  log: string
}
