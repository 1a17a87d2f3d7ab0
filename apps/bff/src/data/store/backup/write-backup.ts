import { createHash, randomBytes } from 'node:crypto'
import { createReadStream, existsSync, statSync } from 'node:fs'
import { link, readdir, readFile, rename, stat } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import SQLite from 'better-sqlite3'
import { isInExclusiveMode } from '../database.ts'
import { canDecryptSecrets } from '../encrypted-values.ts'
import { DataError, errorCode, fileProblemOf, withFileErrorsExplained } from '../file-errors.ts'
import {
  databasePath,
  keyPath,
  removeQuietly,
  syncDirectory,
  withTemporaryPath,
  writePrivateFile,
  type DataLocation,
} from '../files.ts'
import { findDatabaseCorruption, hasTable } from '../integrity.ts'
import { describeKeyProblem, readKeyFile, createSecretCipher } from '../secret-cipher.ts'
import { decodeBackup, encodeBackup, backupFingerprintOf, type BufferChunks } from './backup-file.ts'
import { removeAbandonedWorkDirectories, withWorkDirectory } from './work-directory.ts'
import { removeSecretsFromCopy, type BackupPassword } from './remove-secrets.ts'

export type WrittenBackup = { bytes: number; fingerprint: string }
export type BackupOptions = BackupPassword & {
  /** The server's database connection, if the server writes the backup itself. */
  live?: SQLite.Database
}
type WriteOptions = BackupOptions & {
  file: string
  /** Called after the backup has been verified and before it gets its final name. */
  onVerified?: (backup: WrittenBackup) => Promise<void>
}

export const backupFileName = (atMs: number): string => `steward-${new Date(atMs).toISOString().slice(0, 10)}.backup`

/**
 * Writes an encrypted backup, also while the server runs. The file appears only when it is complete and has been
 * decrypted again, and never replaces another one.
 */
export function writeBackup(place: DataLocation, options: WriteOptions): Promise<WrittenBackup> {
  return withFileErrorsExplained(place.dataDir, async () => {
    await removeAbandonedWorkDirectories(place.dataDir)
    return withCopy(place, options, (key, content) =>
      withFileErrorsExplained(dirname(resolve(options.file)), () => writeVerified(key, content, options)),
    )
  })
}

type UseCopy = (key: Buffer, content: () => BufferChunks) => Promise<WrittenBackup>

/**
 * Copies the database into a work directory, or into memory if the data directory is full or read-only. The copy is
 * vacuumed, so that no removed secret stays in a free page.
 */
async function withCopy(place: DataLocation, options: BackupOptions, use: UseCopy): Promise<WrittenBackup> {
  const { live } = options
  const file = databasePath(place)
  function prepare(sqlite: SQLite.Database): Buffer {
    const key = checkCopy(place, sqlite)
    removeSecretsFromCopy(sqlite, createSecretCipher(key), options)
    return key
  }
  function withImage(image: Buffer): Promise<WrittenBackup> {
    // Header bytes 18 and 19 select WAL mode, which an in-memory database does not support.
    if (image.length > 20) image.fill(1, 18, 20)
    return withDatabase(new SQLite(image), (sqlite) => {
      const key = prepare(sqlite)
      sqlite.pragma('temp_store = MEMORY')
      const vacuumed = sqlite.exec('vacuum').serialize()
      return use(key, () => [vacuumed])
    })
  }
  // After a start on a full disk, no second connection can read.
  if (live && isInExclusiveMode(live)) return withImage(live.serialize())
  let isCopied = false
  try {
    return await withWorkDirectory(place.dataDir, async (directory) => {
      const [copy, vacuumed] = [join(directory, 'steward.db'), join(directory, 'vacuumed.db')]
      await withDatabase(new SQLite(file, { readonly: true }), (source) => source.backup(copy))
      const key = await withDatabase(new SQLite(copy), async (sqlite) => {
        const prepared = prepare(sqlite)
        sqlite.prepare('vacuum into ?').run(vacuumed)
        return prepared
      })
      await removeQuietly(copy)
      isCopied = true
      return use(key, () => createReadStream(vacuumed))
    })
  } catch (error) {
    const problem = fileProblemOf(error, place.dataDir)
    if (problem === 'damaged' && !isCopied && !(error instanceof DataError)) throw damaged(place, errorCode(error))
    if (isCopied || (problem !== 'disk-full' && problem !== 'read-only')) throw error
  }
  return withImage(await readImage(file))
}

async function readImage(file: string): Promise<Buffer> {
  try {
    return await withDatabase(new SQLite(file, { readonly: true }), async (source) => {
      // Unlike `serialize`, this query throws an error that says why the file cannot be read.
      source.pragma('user_version')
      return source.serialize()
    })
  } catch (error) {
    // SQLite cannot create its shared memory, so no server is running. Without a log, the file alone is complete.
    const hasLog = (statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0) > 0
    if (hasLog || errorCode(error) === 'SQLITE_BUSY') throw error
    return readFile(file)
  }
}

async function withDatabase<T>(sqlite: SQLite.Database, work: (sqlite: SQLite.Database) => Promise<T>): Promise<T> {
  try {
    return await work(sqlite)
  } finally {
    sqlite.close()
  }
}

const damaged = (place: DataLocation, detail: string) =>
  new DataError(
    'damaged',
    `The database ${databasePath(place)} is damaged (${detail}), so no backup was written. Keep your earlier backups, and restore one with "steward restore FILE".`,
  )

/**
 * Verifies a database copy and returns its key. Throws if it could not be restored, so that a bad backup never
 * displaces good ones.
 */
function checkCopy(place: DataLocation, sqlite: SQLite.Database): Buffer {
  sqlite.pragma('cache_size = -2048')
  const damage = findDatabaseCorruption(sqlite) ?? (hasTable(sqlite, 'settings') ? null : 'it is empty')
  if (damage !== null) throw damaged(place, damage)
  const key = readKeyFile(keyPath(place))
  if (typeof key !== 'string' && canDecryptSecrets(sqlite, createSecretCipher(key))) return key
  const problem = describeKeyProblem(keyPath(place), typeof key === 'string' ? key : 'wrong')
  throw new DataError('key', `${problem} No backup was written. Restore the correct key file, or set STEWARD_KEY_FILE.`)
}

async function writeVerified(key: Buffer, content: () => BufferChunks, options: WriteOptions): Promise<WrittenBackup> {
  const { file, password, onVerified } = options
  await removePartialFiles(file)
  const partial = join(dirname(file), `.${basename(file)}.${randomBytes(6).toString('hex')}.steward-partial`)
  return withTemporaryPath(partial, async () => {
    await writePrivateFile(partial, encodeBackup(key, content(), password))
    const expected = await digestOf(content())
    const unverified = new DataError('other', `${file} could not be read back and was discarded. Check its disk.`)
    await decodeBackup(partial, [password], async (database) => {
      if ((await digestOf(database)) !== expected) throw unverified
    }).catch(() => Promise.reject(unverified))
    const written = { bytes: (await stat(partial)).size, fingerprint: await backupFingerprintOf(partial) }
    await onVerified?.(written)
    await publish(partial, file)
    return written
  })
}

async function digestOf(chunks: BufferChunks): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of chunks) hash.update(chunk)
  return hash.digest('hex')
}

/**
 * Gives the backup its final name. A hard link fails if the name is taken, whereas a rename would overwrite. Not every
 * file system has links.
 */
async function publish(partial: string, file: string) {
  try {
    await link(partial, file)
  } catch {
    if (existsSync(file)) throw new DataError('other', `${file} already exists. Choose another name.`)
    await rename(partial, file)
  }
  await syncDirectory(dirname(file))
}

const abandonedAfterMs = 3_600_000

/** A recent partial file of another name may belong to a backup that is still being written. */
async function removePartialFiles(file: string) {
  const directory = dirname(file)
  // A drop directory may be writable without being readable.
  for (const name of await readdir(directory).catch(() => [])) {
    const target = /^\.(.+)\.[0-9a-f]{12}\.steward-partial$/.exec(name)?.[1]
    if (target === undefined) continue
    const changedMs = (await stat(join(directory, name)).catch(() => null))?.mtimeMs ?? 0
    if (target === basename(file) || Math.abs(Date.now() - changedMs) > abandonedAfterMs)
      await removeQuietly(join(directory, name))
  }
}
