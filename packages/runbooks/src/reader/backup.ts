import type { StoredSettings } from '@steward/pve-format'
import type { FileNow } from './storage.ts'

export type ListedGuest = { vmid: number; name: string; node: string; pool: string | null; isRunning: boolean }

export type BackupFile = Pick<FileNow, 'volid' | 'bytes' | 'protected' | 'fault' | 'missingKey' | 'former'> & {
  vmid: number
  takenAt: number
}

type Place = { node: string; storage: string }

export type BackupReader = {
  /** All guests that the user may see. */
  guests(): Promise<readonly ListedGuest[]>
  /**
   * What a node's vzdump.conf gives a job that lacks these options: `storage` or `dumpdir`, `mode`, `remove`, `script`
   * and `prune-backups`, where the storage's own rules come first. null if PVE does not show them.
   */
  defaults(place: { node: string; storage?: string }): Promise<StoredSettings | null>
  /** A node's time zone; null if it has not been read. */
  timeZone(node: string): string | null
  /** The next times of a schedule, in Unix seconds; null if PVE cannot parse it. */
  nextRuns(schedule: string, count: number): Promise<readonly number[] | null>
  /** The backups that the user may see, newest first. */
  files(place: Place & { vmid?: number }): Promise<readonly BackupFile[]>
  /** The visible guests whose newest good backup was last listed on one of these storages of a node. Sends no request. */
  newestOn(node: string, storages: readonly string[]): Promise<readonly number[]>
  /** The size of a guest's newest archive on a storage that the user may see. Sends no request. */
  lastArchiveBytes(vmid: number): Promise<number | null>
  /** All lines of a backup's notes; a storage's list only has the first. */
  notes(place: Place & { volid: string }): Promise<string>
  /** The backups that PVE itself would prune under these rules, such as `keep-last=3`. null if a Backup Server refuses to prune. */
  toPrune(place: Place, rules: string): Promise<readonly string[] | null>
  /**
   * Whether a Backup Server refuses to delete a guest's backups. False for other storages, and for a guest without
   * backups there.
   */
  refusesPruning(place: Place & { vmid: number }): Promise<boolean>
  /** PVE's reason if it cannot open a backup on a Backup Server now, or else null. */
  whyUnopenable(place: { node: string; volid: string }): Promise<string | null>
}
