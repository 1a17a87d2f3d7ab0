import { existsSync } from 'node:fs'
import type { DataLocation } from '@steward/bff/files'
import { downgradeData, type DowngradeResult } from '@steward/bff/downgrade'
import { restoreBackup, type RestoreResult } from '@steward/bff/restore'
import { toPrintableText } from '@steward/bff/printable-text'
import { buildId } from '@steward/bff/version'
import { addEncodingHint, readPasswordsToTry } from './password.ts'
import { configFromOptions, exitOnSignal, noDataError, UsageError, type BackupOptions } from './usage.ts'

/**
 * Replaces Steward's data with a backup or, if no file is given, with the copy from before the last update. The
 * replaced data is kept alongside.
 */
export async function restoreCommand(file: string | undefined, options: BackupOptions): Promise<void> {
  const place = configFromOptions(options)
  exitOnSignal()
  if (file === undefined) return beforeUpdate(place)
  if (!existsSync(file)) throw new UsageError(`There is no file ${file}.`)
  const restored = await restoreBackup(place, {
    file,
    passwords: () => readPasswordsToTry(options.passwordFile),
  }).catch((error: unknown) => {
    throw addEncodingHint(error, options.passwordFile)
  })
  const kept = restored.beside === null ? [] : [`The previous data is in ${restored.beside}.`]
  print(['Restored. Start Steward again.', ...kept, ...deviceLines(restored)])
}

const print = (lines: readonly string[]) => void process.stdout.write(`${lines.join('\n')}\n`)
const timeOf = (at: number) => new Date(at * 1000).toISOString().slice(0, 16).replace('T', ' ')

async function beforeUpdate(place: DataLocation) {
  if (!existsSync(place.dataDir)) throw noDataError(place.dataDir)
  const back = await downgradeData(place, buildId())
  if (back === 'unused')
    return print(['This version has not used the data, so it is still as it was before the update.'])
  if (back === null)
    throw new UsageError(
      `There is no copy from before an update in ${place.dataDir} that this release understands. To restore a backup: steward restore FILE`,
    )
  print([
    `Restored the data of ${timeOf(back.from)} UTC, from before the update. Start Steward again.`,
    ...(back.beside === null ? [] : [`The later data is in ${back.beside}.`, ...lostLines(back)]),
    ...deviceLines(back),
  ])
}

const maxShown = 40

function lostLines({ lost }: DowngradeResult): string[] {
  if (lost === null) return ['That file is damaged, so what was done since cannot be listed.']
  if (lost.length === 0) return ['Nothing was changed since.']
  const lines = lost
    .slice(0, maxShown)
    .map(
      ({ at, user, action, detail }) =>
        `  ${timeOf(at)}  ${toPrintableText(user)}  ${action}  ${toPrintableText(detail, 120)}`,
    )
  if (lost.length > maxShown) lines.push(`  and ${lost.length - maxShown} more`)
  return ['These later changes exist only in that file:', ...lines]
}

const deviceLines = ({ rollback: { devices } }: RestoreResult): string[] =>
  devices.length === 0
    ? []
    : [
        'Pair these devices again, under Settings > Household boards:',
        ...devices.map((name) => `  ${toPrintableText(name)}`),
      ]
