/** What scripts report about shares, directories and devices. All text is untrusted. */

export type FileInfo = {
  type: 'directory' | 'device' | 'other'
  uid: number
  gid: number
  /** The permission bits. */
  mode: number
  /** A device's `MAJOR:MINOR`. */
  number: string
  freeBytes: number
  /** It is a block device. */
  isDisk?: true
  /** `DEVICE:INODE`, which a bind mount shares with its source. Only the node reports it. */
  identity?: string
}
/** `stale`: any other error, such as a stale handle or a FUSE mount whose process has ended. */
export type FileStatus = FileInfo | { type: 'missing' | 'denied' | 'hangs' | 'stale' }

export type MountInfo = { path: string; type: string; source: string; isReadOnly: boolean }

/** `uid` is the user for whom an SMB share is mounted. */
export type MountedShare = { path: string; uid: number | null }

export type PathRights = {
  uid: number
  path: string
  isReachable: boolean
  canRead: boolean
  canWrite: boolean
  entries: number
  /** How many of the first 30 entries the user may not read. */
  closedEntries: number
  /** How many of them are directories that the user may read, but not write to. */
  unwritableDirectories: number
  sandbox: Sandbox | null
}

/** How the user's programs `inside` have a path. Those `outside` have it like the rest of the system. */
export type Sandbox = { state: 'hidden' | 'read-only'; inside: string[]; outside: string[] }

/** The error of each step of an access test; null if it has worked, and missing if it was not reached. */
export type AccessTest = { file: string; isFinished: boolean } & {
  [Step in 'read' | 'write' | 'remove']?: string | null
}

export type GuestAttachments = {
  accounts: { name: string; uid: number; gid: number }[]
  groups: { name: string; gid: number; members: string[] }[]
  processes: { name: string; uid: number; gid: number; groups: number[] }[]
  /** Listening TCP sockets that others can reach. */
  sockets: { uid: number; port: number }[]
  mounts: MountInfo[]
  /** The shares in /etc/fstab that are mounted at boot. */
  fstab: Omit<MountInfo, 'isReadOnly'>[]
  /** Mount points and devices, by path. */
  files: Record<string, FileStatus>
  /** For root and the users of running processes. */
  rights: PathRights[]
  /** `id` is `VENDOR:PRODUCT`, and `files` are its devices below /dev. */
  hardware: { bus: 'pci' | 'usb'; id: string; driver: string | null; files: string[] }[]
  test: AccessTest | null
}

/** A GPU, a USB device, or something that a driver has made of one. `path` is below /dev. */
export type NodeDevice = { sysPath: string; path: string | null; links: string[]; usbId: string | null }

export type NodeAttachments = {
  mounts: MountInfo[]
  fstab: Pick<MountInfo, 'path' | 'type'>[]
  devices: NodeDevice[]
  hasVirtiofsd: boolean
  /** By path, or by `VMID:PATH` for a container's view. */
  files: Record<string, FileStatus>
  subdirectories: string[]
  /** The path of the query `real:PATH`, without links. */
  realPath?: string | undefined
}
