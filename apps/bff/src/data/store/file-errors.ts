import { statfsSync } from 'node:fs'
import type { FileProblem } from '@steward/contracts'
import { ConfigError } from '../../config.ts'

/** A problem with Steward's own files. The message names the cause and the next step. */
export class DataError extends ConfigError {
  readonly problem: FileProblem

  constructor(problem: FileProblem, message: string) {
    super(message)
    this.problem = problem
  }
}

export const errorCode = (error: unknown): string =>
  error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : ''

/** With less free space than this, the next transaction may not fit. */
const minFreeBytes = 256 * 1024

export function hasFreeSpace(directory: string): boolean {
  try {
    const { bavail, bfree, blocks, bsize } = statfsSync(directory)
    // Some network file systems report no size. Root may also use the reserved blocks.
    return blocks === 0 || (process.getuid?.() === 0 ? bfree : bavail) * bsize >= minFreeBytes
  } catch {
    return true
  }
}

/** Classifies a file system or SQLite error; null if the error is not about files. */
export function fileProblemOf(error: unknown, directory: string): FileProblem | null {
  if (error instanceof DataError) return error.problem
  const code = errorCode(error)
  if (['ENOSPC', 'EDQUOT', 'SQLITE_FULL', 'SQLITE_IOERR_SHMSIZE'].includes(code)) return 'disk-full'
  if (/^SQLITE_(CORRUPT|NOTADB)/.test(code)) return 'damaged'
  // SQLite reports an exceeded quota, as on ZFS, as an I/O error.
  if (/^SQLITE_(IOERR|CANTOPEN)/.test(code) && !hasFreeSpace(directory)) return 'disk-full'
  if (/^(EROFS|EACCES|EPERM|SQLITE_(READONLY|CANTOPEN|PERM).*)$/.test(code)) return 'read-only'
  if (code === 'ENOENT' || code === 'ENOTDIR') return 'no-folder'
  return /^SQLITE_(IOERR|BUSY)/.test(code) || (error instanceof Error && 'syscall' in error) ? 'other' : null
}

export const diskFullError = (directory: string): DataError =>
  new DataError('disk-full', `The disk that holds ${directory} is full. Free some space or enlarge it, then try again.`)

export const damagedDatabaseError = (file: string, detail: string): DataError =>
  new DataError(
    'damaged',
    `The database ${file} is damaged and cannot be opened (${detail}). Restore a backup with "steward restore FILE", or move the file away to start afresh.`,
  )

/** Turns an error from writing in `directory` into a `DataError`. Other errors are returned unchanged. */
export function explainFileError(error: unknown, directory: string): unknown {
  if (error instanceof ConfigError) return error
  const problem = fileProblemOf(error, directory)
  const code = errorCode(error)
  switch (problem) {
    case null:
      return error
    case 'disk-full':
      return diskFullError(directory)
    case 'damaged':
      return damagedDatabaseError(`in ${directory}`, code)
    case 'read-only':
      return new DataError(
        problem,
        code === 'EROFS'
          ? `The directory ${directory} is on a read-only file system. Mount it read-write.`
          : `The directory ${directory} cannot be written (${code}). Give this user write access, or mount it read-write.`,
      )
    case 'no-folder':
      return new DataError(problem, `The directory ${directory} does not exist. Create or mount it, then try again.`)
    default:
      return new DataError(problem, `A file in ${directory} cannot be read or written (${code}). Check its disk.`)
  }
}

/** Runs `work`, and reports its file errors as a `DataError` about `directory`. */
export async function withFileErrorsExplained<T>(directory: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw explainFileError(error, directory)
  }
}
