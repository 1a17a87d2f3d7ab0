import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { onTestFinished } from 'vitest'
import { finishInterruptedRestore } from '../backup/restore.ts'
import { removeBackupLeftovers } from '../backup/work-directory.ts'
import { findKeyProblem } from '../data-key.ts'
import { sqliteConnectionOf, openDatabase } from '../database.ts'
import { writePrivateFile, databasePath, type DataLocation } from '../files.ts'
import { loadSecretCipher } from '../secret-cipher.ts'
import { connectionStore } from '../tables/connections.ts'
import { decodeBackup } from '../backup/backup-file.ts'
import { listEncryptedValues } from '../encrypted-values.ts'

/** A directory that is removed after the test. */
export function createTestDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'steward-data-'))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** Creates data with one cluster, whose sealed token identifies the data directory. */
export async function createTestData(place: DataLocation, token: string): Promise<DataLocation> {
  const database = await openDatabase(place.dataDir)
  const record = { id: 'home', name: 'Home', createdAt: 0, reading: 'token' as const, madeReader: false, endpoints: [] }
  await connectionStore(database, loadSecretCipher(place.dataDir, place.keyFile)).save({ ...record, token })
  await database.destroy()
  return place
}

/** Opens the data as the server does at its start, and returns the cluster's token. */
export async function tokenAfterStart(place: DataLocation): Promise<string | null | undefined> {
  await removeBackupLeftovers(place.dataDir)
  const database = await openDatabase(place.dataDir)
  try {
    await finishInterruptedRestore(place, sqliteConnectionOf(database))
    const missing = findKeyProblem(place, sqliteConnectionOf(database))
    if (missing) throw new Error(`the key is ${missing.problem}`)
    return (await connectionStore(database, loadSecretCipher(place.dataDir, place.keyFile)).list())[0]?.token
  } finally {
    await database.destroy()
  }
}

/** Where the first page of a table is in the database file. */
export function firstTablePageRange(place: DataLocation, table: string): { start: number; end: number } {
  const sqlite = new SQLite(databasePath(place))
  const page = Number(sqlite.prepare('select rootpage from sqlite_master where name = ?').pluck().get(table))
  const size = Number(sqlite.pragma('page_size', { simple: true }))
  sqlite.close()
  return { start: (page - 1) * size, end: page * size }
}

/** The database in a backup, byte for byte. */
export async function unpackBackup(file: string, password: string): Promise<string> {
  const database = join(createTestDirectory(), 'steward.db')
  await decodeBackup(file, [password], (content) => writePrivateFile(database, content))
  return database
}

/** The kinds of secrets that a backup holds. */
export async function kindsInBackup(file: string, password: string): Promise<string[]> {
  const sqlite = new SQLite(await unpackBackup(file, password))
  const kinds = listEncryptedValues(sqlite).map(({ kind }) => kind)
  sqlite.close()
  return kinds
}
