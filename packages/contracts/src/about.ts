/** Steward's own resources and settings. */
export type AboutInfo = {
  version: string
  /** Distinguishes builds of the same version, as in package names: `VERSION+BUILD`. null: unknown. */
  build: string | null
  /** The time of the last change in this version; null: unknown. */
  committedAt: number | null
  installation: Installation
  node: string
  startedAt: number
  /** Share of one CPU core since the last reading; 1 is a whole core. */
  cpu: number
  memoryBytes: number
  databaseBytes: number
  /** Free space on the disk with its data. */
  freeBytes: number
  dataDir: string
  /** The command that restores a backup here; the file name has to be added. Empty: none does. */
  restore: string
  releases: ReleaseNews
}

export type Installation = {
  kind: 'clone' | 'debian' | 'lxc' | 'container' | 'home-assistant' | 'npm' | 'archive'
  /** The commands that update it, and those that go back to the release before with the data from before the update. */
  update: string[]
  back: string[]
  /** How other devices can open it: a command that starts it, or a line of its settings file. null: they always can. */
  listen: { file: string | null; line: string } | null
}

/** A backup that is ready for download, once. */
export type OwnBackup = { id: string; bytes: number }
/** A backup holds every secret that Steward has. */
export const shortestBackupPassword = 8

export const backupPath = (id: string) => `/api/about/backups/${id}`

/** The source of information about newer versions, if any: Steward sends no request until an admin has enabled it. */
export type ReleaseFeed = {
  isOn: boolean
  /** `…/releases/latest` of GitHub, Gitea or Forgejo. */
  url: string
  /** Whether it may be at a private address. */
  isPrivate: boolean
}
export type Release = { version: string; url: string | null; publishedAt: number | null }
export type ReleaseNews = ReleaseFeed & {
  /** Time of the last request; null: none yet. */
  askedAt: number | null
  newest: Release | null
  isNewer: boolean
  /** Why nothing is known: the answer, or null if it was not a release. */
  trouble: { answer: string | null; isPrivate?: boolean } | null
}
