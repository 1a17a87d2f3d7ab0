/** Why one of Steward's own files cannot be used. */
export type FileProblem = 'disk-full' | 'read-only' | 'no-folder' | 'damaged' | 'key' | 'other'

/** Why the stored secrets cannot be decrypted. `wrong`: the file holds another key. */
export type KeyProblem = 'missing' | 'unreadable' | 'malformed' | 'wrong'
export type MissingKey = { file: string; problem: KeyProblem }

/** A secret that was lost with the key and has not been entered again. */
export type LostSecret = {
  kind: 'token' | 'board' | 'ssh' | 'target' | 'pve' | 'backup'
  /** The id of the board or notification target, otherwise of the cluster; empty for `backup`. */
  id: string
  name: string
}

/** Steward's own data has gone back in time. */
export type DataRollback = {
  /** `guest`: PVE rolled back or restored Steward's guest. `device`: a device knew a later state. */
  cause: 'restore' | 'downgrade' | 'guest' | 'device'
  /** When it was done or noticed. */
  at: number
  /** The time of the newest record that is left; null: unknown. */
  to: number | null
  /** The names of the devices that have to be paired again. */
  devices: string[]
}

/** The notices for every signed-in user about Steward's own data. */
export type OwnDataNotices = { rollback: Pick<DataRollback, 'to'> | null; hasLostSecrets: boolean }

export type BackupCopy = { name: string; at: number; bytes: number }
export type NightlyBackup = {
  /** Whether a password is set. */
  isOn: boolean
  /** The next time at which it is 03:00 on the server. */
  dueAt: number
  folder: string
  /** A copy on the same file system is lost together with the data. */
  isOnDataDisk: boolean
  /** The newest first. */
  copies: BackupCopy[]
  /** The last attempt, if it failed. `message` is in English. */
  failure: { at: number; problem: FileProblem; message: string } | null
}
export const nightlyCopiesKept = 7

/** The commands that restore a backup in one kind of installation. */
export type RestoreSteps = { where: 'lxc' | 'docker' | 'service' | 'shell'; commands: string[] }

export type OwnData = {
  nightly: NightlyBackup
  /** For a backup that is downloaded today, and for the newest nightly copy. This installation comes first. */
  restore: { download: RestoreSteps[]; nightly: RestoreSteps[] }
  rollback: DataRollback | null
  lostSecrets: LostSecret[]
}
