import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { onTestFinished } from 'vitest'
import { finishRestore } from '../backup/restore.ts'
import { removeLeftovers } from '../backup/work-folder.ts'
import { findKeyProblem } from '../data-key.ts'
import { connectionOf, openDatabase } from '../database.ts'
import { databasePath, type DataLocation } from '../files.ts'
import { openSeal } from '../seal.ts'
import { connectionStore } from '../tables/connections.ts'

/** A directory that is removed after the test. */
export function testFolder(): string {
  const directory = mkdtempSync(join(tmpdir(), 'steward-data-'))
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }))
  return directory
}

/** Creates data with one cluster, whose sealed token identifies the data directory. */
export async function createData(place: DataLocation, token: string): Promise<DataLocation> {
  const database = await openDatabase(place.dataDir)
  const record = { id: 'home', name: 'Home', createdAt: 0, reading: 'token' as const, madeReader: false, endpoints: [] }
  await connectionStore(database, openSeal(place.dataDir, place.keyFile)).save({ ...record, token })
  await database.destroy()
  return place
}

/** Opens the data as the server does at its start, and returns the cluster's token. */
export async function tokenAfterStart(place: DataLocation): Promise<string | null | undefined> {
  await removeLeftovers(place.dataDir)
  const database = await openDatabase(place.dataDir)
  try {
    await finishRestore(place, connectionOf(database))
    const missing = findKeyProblem(place, connectionOf(database))
    if (missing) throw new Error(`the key is ${missing.problem}`)
    return (await connectionStore(database, openSeal(place.dataDir, place.keyFile)).list())[0]?.token
  } finally {
    await database.destroy()
  }
}

/** Where the first page of a table is in the database file. */
export function firstPageOf(place: DataLocation, table: string): { start: number; end: number } {
  const sqlite = new SQLite(databasePath(place))
  const page = Number(sqlite.prepare('select rootpage from sqlite_master where name = ?').pluck().get(table))
  const size = Number(sqlite.pragma('page_size', { simple: true }))
  sqlite.close()
  return { start: (page - 1) * size, end: page * size }
}
