/** What the update script reports about Docker in a guest. Every string comes from the guest, so it is untrusted. */

/** A file system as the guest has mounted it. */
export type GuestFileSystem = {
  path: string
  type: string
  source: string
  /** In a VM: whether all its block devices are disks that QEMU emulates. null if that is unknown. */
  isOnVirtualDisk: boolean | null
  /** In a VM: the disks that hold it, such as `scsi1`, if all of them could be told. */
  disks?: string[]
}

/** A volume or bind mount of a container. Those of sockets and devices, and tmpfs, are left out. */
export type ContainerMount = {
  /** The name of a volume; null for a bind mount. */
  volume: string | null
  /** The path in the guest, with links resolved. */
  path: string
  isReadOnly: boolean
  /** A volume's driver, unless that is `local`; or else the `type` of a local volume that mounts something itself. */
  driver: string | null
  /** The file system at `path`, and those that are mounted below it. Empty if they could not be read. */
  fileSystems: GuestFileSystem[]
}

/** `built`: the image has never come from a registry. */
export type RegistryAnswer =
  | { kind: 'digest'; digest: string; isNewer: boolean }
  | { kind: 'built' }
  | { kind: 'failed'; reason: 'refused' | 'limited' | 'not-found' | 'no-answer' }

export type DockerContainer = {
  name: string
  /** Its Compose service; null outside Compose. */
  service: string | null
  /** The reference with which it was created, such as `ghcr.io/example/app:latest`. */
  image: string
  imageId: string
  imageBytes: number | null
  /** From the image's label. */
  version: string | null
  state: 'running' | 'restarting' | 'paused' | 'exited' | 'created'
  exitCode: number
  /** The kernel has ended it for lack of memory. */
  isOutOfMemory?: true
  /** SIGKILL has ended it, and no restart policy shows that a user did that. */
  isKilled?: true
  /** null without a health check. */
  health: 'healthy' | 'unhealthy' | 'starting' | null
  /** How often Docker has restarted it by its policy. */
  restarts: number
  /** Since its last start; null unless it is running. */
  uptimeSec: number | null
  /** Whether Docker is sure to start it when the guest boots. */
  startsAtBoot: boolean
  /** Published TCP ports. `status` is the HTTP status, for those that usually speak HTTP and have answered. */
  ports: { port: number; isLoopback: boolean; isWeb: boolean; status: number | null }[]
  mounts: ContainerMount[]
  /** `HOST:PORT` of databases outside the guest to which it has a connection. */
  remoteDatabases: string[]
  /** The last log lines, masked. Only for a container that fails, or whose web server answers with an error. */
  log: string[]
  /** Only in a count, and only for a running container whose reference has no digest. */
  registry?: RegistryAnswer
}

export type ComposeProject = {
  name: string
  /** Without those of `docker compose run`. */
  containers: DockerContainer[]
  /** `edited`: `up` would change more than the images. `unreadable`: Compose refuses them, or there was no time. */
  files: 'unchanged' | 'edited' | 'missing' | 'unreadable'
  /** The tool that manages it, such as `Portainer`, if its labels or paths tell. */
  tool: string | null
  isSteward: boolean
  /** The URLs in labels for a reverse proxy or a dashboard. */
  pages: string[]
}

export type DockerDirectory = { path: string; freeBytes: number; fileSystems: GuestFileSystem[] }

export type DockerInventory = {
  projects: ComposeProject[]
  /** Containers outside Compose. */
  containers: (DockerContainer & { tool: string | null })[]
  /** Whether `docker compose`, version 2 or later, is there. */
  hasCompose: boolean
  /** Docker's own directory; null if that could not be read. */
  dataRoot: DockerDirectory | null
  /** Where containerd keeps the images and the containers' layers, if that is not in `dataRoot`. */
  imageStore?: DockerDirectory | null
  /** Running services and open ports outside Docker, without those of every system. null if they could not be read. */
  otherServices: string[] | null
  /** The same for programs that no service runs, as in tmux or in rootless containers. */
  otherProcesses: string[] | null
}

export type ApplicationListing =
  | ({ kind: 'listed' } & DockerInventory)
  | { kind: 'failed'; reason: 'no-docker' | 'docker-stopped' | 'unreadable' }

/**
 * `pull` records the running images, downloads the new ones, and leaves every tag as it was. `up` moves the tags, and
 * recreates the services that ran. `revert` sets the tags back, and runs those services with the old images. `clean`
 * removes whichever of the two images no container and no other tag uses.
 */
export type ApplicationAction = 'pull' | 'up' | 'revert' | 'clean'

/** A service for which `pull` has found another image. `digest` is the registry's, as a count reports it. */
export type PulledImage = {
  service: string
  image: string
  from: { id: string; version: string | null }
  to: { id: string; version: string | null; digest: string | null }
}

export type ApplicationJob = {
  /** `changed`: the project's files were edited, or it is not as `pull` has recorded it. Nothing was touched then. */
  state: 'none' | 'running' | 'succeeded' | 'failed' | 'changed' | 'cut-off'
  /** Known once `pull` has succeeded, and then reported with every action. */
  images: PulledImage[]
  /** Which images the tags of `images` name now; null if neither is true of all. */
  tags: 'old' | 'new' | null
  /** The end of the log, masked. */
  log: string
}
