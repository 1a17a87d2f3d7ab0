import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { writeVersionFiles } from '@steward/bff/version-files'
import { errorCode, explainFileError } from '@steward/bff/file-errors'
import { configFromOptions, noDataError, UsageError, type ServerOptions } from './usage.ts'

/**
 * Exports all stored versions of settings to a directory for the user to back up. Works while the server is running.
 */
export async function exportVersionsCommand(folder: string, options: ServerOptions): Promise<void> {
  const { dataDir } = configFromOptions(options)
  if (!existsSync(join(dataDir, 'steward.db'))) throw noDataError(dataDir)
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new UsageError(`${folder} is a file, not a directory.`)
  const count = await writeVersionFiles(dataDir, folder).catch((error: unknown) => {
    throw explainFileError(error, errorCode(error).startsWith('SQLITE_') ? dataDir : folder)
  })
  if (count === null)
    throw new UsageError(`Start Steward once with the data in ${dataDir}: it has not stored any versions yet.`)
  process.stdout.write(`Wrote the settings of ${count} guests, nodes, storages and other objects to ${folder}.\n`)
}
