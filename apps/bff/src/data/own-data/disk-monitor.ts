import type { Log } from '../../runtime/log.ts'
import { endExclusiveMode, type Database } from '../store/database.ts'
import { flushDeferredWrites, isWriteFailure } from '../store/deferred-writes.ts'
import { diskFullError, fileProblemOf, hasFreeSpace } from '../store/file-errors.ts'

export type DiskMonitor = {
  isFull(): boolean
  /** Logs when the disk becomes full or has space again, and then retries deferred writes. */
  check(): Promise<void>
}

type Deps = { log: Log; database: Database; dataDir: string }

/** Watches the disk of the data directory. */
export function createDiskMonitor({ log, database, dataDir }: Deps): DiskMonitor {
  let wasFull = false
  /** A quota can refuse writes although the file system reports free space. */
  let isRefusing = false
  const isFull = () => isRefusing || !hasFreeSpace(dataDir)
  return {
    isFull,
    async check() {
      try {
        await flushDeferredWrites(database)
        if (hasFreeSpace(dataDir)) endExclusiveMode(database)
        isRefusing = false
      } catch (error) {
        if (!isWriteFailure(error)) throw error
        isRefusing = fileProblemOf(error, dataDir) === 'disk-full'
      }
      if (isFull() === wasFull) return
      wasFull = !wasFull
      if (wasFull) log.error(diskFullError(dataDir).message)
      else log.warn(`The disk that holds ${dataDir} has free space again.`)
    },
  }
}
