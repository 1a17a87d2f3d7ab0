import type { GuestLocation } from './guest.ts'
import type { LiveTask } from './task.ts'

export type ProcessNow = { pid: number; name: string }

/** `nextAt`: when the next backup job starts (Unix seconds); null if there is none. */
export type BackupActivity = { isRunning: boolean; nextAt: number | null }

/** Readings for restore tests. Those that open a console refuse every guest but a test's copy. */
export type RestoreTestReader = {
  backupActivity(): Promise<BackupActivity>
  mayUseEmptyBridge(): Promise<boolean>
  /** The newest tasks of a node, also those that have ended. */
  recentTasks(node: string): Promise<readonly LiveTask[]>
  /** The processes in a container, listed through its console; null if the console cannot be used. */
  processes(copy: GuestLocation): Promise<readonly ProcessNow[] | null>
  /** Stores a picture of a VM's screen under the test's mark; false if there is none. */
  saveScreenshot(copy: GuestLocation, mark: string): Promise<boolean>
  randomId(): string
}
