import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { databasePath } from '@steward/bff/files'
import { backupName, writeBackup } from '@steward/bff/write-backup'
import { readNewPassword } from './password.ts'
import { configFor, exitOnSignal, noData, WrongUse, type BackupOptions } from './usage.ts'

/** Writes Steward's data to one encrypted file. Works while the server is running. */
export async function backup(name: string | undefined, options: BackupOptions): Promise<void> {
  const place = configFor(options)
  const file = name ?? backupName(Date.now())
  if (!existsSync(databasePath(place))) throw noData(place.dataDir)
  if (existsSync(file)) throw new WrongUse(`${file} already exists. Choose another name.`)
  if (!existsSync(dirname(resolve(file)))) throw new WrongUse(`There is no directory ${dirname(resolve(file))}.`)
  const password = await readNewPassword(options.passwordFile)
  exitOnSignal()
  const { bytes } = await writeBackup(place, { file, password })
  process.stdout.write(`${file} is written, ${Math.ceil(bytes / 1024)} KiB. Keep its password.\n`)
}
