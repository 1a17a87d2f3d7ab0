import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { databasePath } from '@steward/bff/files'
import { backupFileName, writeBackup } from '@steward/bff/write-backup'
import { readNewPassword } from './password.ts'
import { configFromOptions, exitOnSignal, noDataError, UsageError, type BackupOptions } from './usage.ts'

/** Writes Steward's data to one encrypted file. Works while the server is running. */
export async function backupCommand(name: string | undefined, options: BackupOptions): Promise<void> {
  const place = configFromOptions(options)
  const file = name ?? backupFileName(Date.now())
  if (!existsSync(databasePath(place))) throw noDataError(place.dataDir)
  if (existsSync(file)) throw new UsageError(`${file} already exists. Choose another name.`)
  if (!existsSync(dirname(resolve(file)))) throw new UsageError(`There is no directory ${dirname(resolve(file))}.`)
  const password = await readNewPassword(options.passwordFile)
  exitOnSignal()
  const { bytes } = await writeBackup(place, { file, password, isComplete: true })
  process.stdout.write(`${file} is written, ${Math.ceil(bytes / 1024)} KiB. Keep its password.\n`)
}
