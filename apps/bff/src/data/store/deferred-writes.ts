import type { Database } from './database.ts'
import { errorCode } from './file-errors.ts'

type Write = () => Promise<unknown>

const pendingOf = new WeakMap<Database, Map<string, Write>>()

/** Whether the disk has refused a write to the database. */
export const isWriteFailure = (error: unknown): boolean => /^SQLITE_(FULL|IOERR|READONLY)/.test(errorCode(error))

/**
 * Writes a record, or queues the write for a retry if the disk refuses it (then returns null). For records that are
 * also held in memory and that sign-in or notifications depend on. A later write with the same key replaces the queued
 * one.
 */
export async function writeOrDefer<T>(database: Database, key: string, write: () => Promise<T>): Promise<T | null> {
  const pending = pendingOf.getOrInsertComputed(database, () => new Map<string, Write>())
  pending.delete(key)
  try {
    // Queue behind any deferred writes, to keep the order.
    if (pending.size === 0) return await write()
  } catch (error) {
    if (!isWriteFailure(error)) throw error
  }
  pending.set(key, write)
  return null
}

/** Retries the deferred writes. Throws if the disk still refuses one. */
export async function flushDeferredWrites(database: Database): Promise<void> {
  const pending = pendingOf.get(database) ?? new Map<string, Write>()
  for (const [key, write] of pending) {
    let isRefused = false
    try {
      await write()
    } catch (error) {
      isRefused = isWriteFailure(error)
      throw error
    } finally {
      if (!isRefused && pending.get(key) === write) pending.delete(key)
    }
  }
}
