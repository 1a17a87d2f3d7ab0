import { existsSync, rmSync } from 'node:fs'
import { chown, copyFile, link, open, rename, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { errorCode } from './file-errors.ts'

/** Where Steward's data is. `keyFile`: null if the key is in the data directory. */
export type DataLocation = { dataDir: string; keyFile: string | null }

export const databasePath = ({ dataDir }: Pick<DataLocation, 'dataDir'>): string => join(dataDir, 'steward.db')
export const keyPath = ({ dataDir, keyFile }: DataLocation): string => keyFile ?? join(dataDir, 'steward.key')

/** Creates a file that only its owner can read, and waits until it is on the disk. */
export const writePrivateFile = (file: string, content: string | AsyncIterable<Buffer>): Promise<void> =>
  writeFile(file, content, { mode: 0o600, flag: 'wx', flush: true })

/** Renames a file so that the new name survives a power failure. */
export async function moveFile(from: string, to: string): Promise<void> {
  await rename(from, to)
  await syncDirectory(dirname(to))
}

export async function syncDirectory(directory: string): Promise<void> {
  try {
    const handle = await open(directory)
    await handle.sync().catch(() => undefined)
    await handle.close()
  } catch {
    // Windows and some network file systems cannot sync a directory.
  }
}

/** Replaces a small file: an interruption leaves either the old or the new content. */
export async function writeFileAtomically(file: string, content: string): Promise<void> {
  const next = `${file}.steward-new`
  try {
    await rm(next, { force: true })
    await writePrivateFile(next, content)
    await moveFile(next, file)
  } finally {
    await removeQuietly(next)
  }
}

/** Keeps a file under a second name, without using space where the file system has hard links. */
export async function linkOrCopyFile(file: string, name: string): Promise<void> {
  try {
    await link(file, name)
  } catch (error) {
    if (errorCode(error) === 'EEXIST') throw error
    await copyFile(file, name)
  }
}

/** The first of `name`, `name-2`, `name-3` … that does not exist. */
export function unusedFileName(name: string): string {
  for (let count = 1; ; count += 1) {
    const candidate = count === 1 ? name : `${name}-${count}`
    if (!existsSync(candidate)) return candidate
  }
}

/** Renames a file, if it exists, to an unused name with this ending. */
export async function moveFileAside(file: string, ending: string): Promise<void> {
  if (existsSync(file)) await rename(file, unusedFileName(file + ending))
}

/**
 * Gives a file the owner of the data directory. Administrators run commands as root, and the service's own user must
 * still be able to use the files.
 */
export async function chownToDataOwner(file: string, dataDir: string): Promise<void> {
  if (process.getuid?.() !== 0) return
  const { uid, gid } = await stat(dataDir)
  if (uid !== (await stat(file)).uid) await chown(file, uid, gid)
}

/**
 * Removes a path and ignores errors: a failed clean-up must not hide the result, and the next run removes what is left.
 */
export const removeQuietly = (path: string): Promise<void> =>
  rm(path, { recursive: true, force: true }).catch(() => undefined)

/** Removes a temporary file or directory after `work`, or when the process exits before that. */
export async function withTemporaryPath<T>(path: string, work: () => Promise<T>): Promise<T> {
  const onExit = () => rmSync(path, { recursive: true, force: true })
  process.once('exit', onExit)
  try {
    return await work()
  } finally {
    process.off('exit', onExit)
    await removeQuietly(path)
  }
}
