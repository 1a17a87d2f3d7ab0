import { mkdir, readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { nightlyCopiesKept } from '@steward/contracts'
import { z } from 'zod'
import { localTime } from '../../runtime/clock.ts'
import { backupFingerprintOf } from '../store/backup/backup-file.ts'
import { writeBackup, type BackupOptions } from '../store/backup/write-backup.ts'
import { errorCode, withFileErrorsExplained } from '../store/file-errors.ts'
import { writeFileAtomically, type DataLocation } from '../store/files.ts'

const Copy = z.object({
  name: z.string().regex(/^steward-[\d-]+\.backup$/),
  at: z.number(),
  bytes: z.number(),
  fingerprint: z.string(),
})
type Copy = z.infer<typeof Copy>

/** `id` distinguishes installations that share the directory. */
export type BackupDirectory = { path: string; id: string }

/**
 * The index of backups is a file next to them: an index in the database would lose entries when the database is
 * restored.
 */
const listPath = ({ path, id }: BackupDirectory) => join(path, `.steward-nightly-${id}.json`)

const isMissing = (error: unknown) => ['ENOENT', 'ENOTDIR', 'EISDIR'].includes(errorCode(error))

/** Lists the backups that this installation wrote and that are unmodified, newest first. */
export async function listNightlyBackups(directory: BackupDirectory): Promise<Copy[]> {
  const copies: Copy[] = []
  for (const copy of await readList(directory)) {
    const found = await backupFingerprintOf(join(directory.path, copy.name)).catch((error: unknown) =>
      isMissing(error) ? null : Promise.reject(error),
    )
    if (found === copy.fingerprint) copies.push(copy)
  }
  return copies
}

async function readList(directory: BackupDirectory): Promise<Copy[]> {
  try {
    return z.array(Copy).parse(JSON.parse(await readFile(listPath(directory), 'utf8')))
  } catch (error) {
    // A missing or corrupt index counts as empty, so that no backup is deleted.
    if (isMissing(error) || error instanceof SyntaxError || error instanceof z.ZodError) return []
    throw error
  }
}

/** Writes a backup and, once it has been verified, deletes the oldest ones. */
export function addNightlyBackup(
  place: DataLocation,
  directory: BackupDirectory,
  at: number,
  options: BackupOptions,
): Promise<void> {
  return withFileErrorsExplained(directory.path, async () => {
    // Not recursive: if a network share is not mounted, this must fail instead of filling the disk under the mount
    // point.
    await mkdir(directory.path, { mode: 0o700 }).catch((error: unknown) =>
      errorCode(error) === 'EEXIST' ? undefined : Promise.reject(error),
    )
    const earlier = await listNightlyBackups(directory)
    const name = await unusedCopyName(directory.path, at)
    await writeBackup(place, {
      ...options,
      file: join(directory.path, name),
      // Add the backup to the index before it gets its final name, so that an interruption cannot leave one that is
      // never pruned.
      onVerified: (written) =>
        writeFileAtomically(listPath(directory), JSON.stringify([{ name, at, ...written }, ...earlier])),
    })
    for (const old of earlier.slice(nightlyCopiesKept - 1)) await rm(join(directory.path, old.name), { force: true })
  })
}

async function unusedCopyName(path: string, at: number): Promise<string> {
  const local = localTime(at).toString()
  const stamp = `${local.slice(0, 10)}-${local.slice(11, 13)}${local.slice(14, 16)}`
  for (let count = 1; ; count += 1) {
    const name = `steward-${stamp}${count === 1 ? '' : `-${count}`}.backup`
    if ((await stat(join(path, name)).catch(() => null)) === null) return name
  }
}
