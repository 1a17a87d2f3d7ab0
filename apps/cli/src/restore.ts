import { existsSync } from 'node:fs'
import { readConfig } from '../../bff/src/config.ts'
import { safeText } from '../../bff/src/diagnosis/safe-text.ts'
import { goBack } from '../../bff/src/store/go-back.ts'
import { WrongBackup, type Place } from '../../bff/src/store/own-backup.ts'
import { isInUse, putBack } from '../../bff/src/store/put-back.ts'
import { build } from '../../bff/src/version.ts'
import { readPassword } from './password.ts'
import { applyOptions, backupOptions, readArguments, WrongUse } from './usage.ts'

/**
 * Replaces Steward's data with a backup, or without a file with the copy from before the last update. The later data is
 * kept beside it.
 */
export async function restore(args: readonly string[]): Promise<void> {
  const { values, files } = readArguments(args, backupOptions, 1)
  applyOptions(values, process.env)
  const place = readConfig(process.env)
  const [file] = files
  if (file !== undefined && !existsSync(file)) throw new WrongUse(`There is no file ${file}.`)
  if (file === undefined && !existsSync(place.dataDir))
    throw new WrongUse(`There is no data of Steward in ${place.dataDir}. Name its folder with --data-dir.`)
  if (isInUse(place)) throw new WrongUse(`Steward is running with the data in ${place.dataDir}. Stop it first.`)
  if (file === undefined) return beforeUpdate(place)
  const password = await readPassword('Password of the backup: ', values['password-file'])
  try {
    await putBack(place, { file, password })
  } catch (error) {
    throw error instanceof WrongBackup ? new WrongUse(error.message) : error
  }
  process.stdout.write('Restored. Start Steward again.\n')
}

const mostShown = 40
const timeOf = (at: number) => new Date(at * 1000).toISOString().slice(0, 16).replace('T', ' ')

function beforeUpdate(place: Place) {
  const back = goBack(place, build?.hash)
  if (back === 'unused') {
    process.stdout.write('This version has not used the data, so it is still as it was before the update.\n')
    return
  }
  if (back === null)
    throw new WrongUse(
      `There is no copy from before an update in ${place.dataDir} that this release understands. To restore a backup: steward restore FILE`,
    )
  const { from, beside, lost } = back
  const lines = lost.slice(0, mostShown).map(({ at, user, action, detail }) => {
    return `  ${timeOf(at)}  ${safeText(user)}  ${action}  ${safeText(detail, 120)}`
  })
  if (lost.length > mostShown) lines.push(`  and ${lost.length - mostShown} more`)
  process.stdout.write(
    [
      `Restored the data of ${timeOf(from)} UTC, from before the update. Start Steward again.`,
      `The later data is in ${beside}.`,
      lost.length === 0 ? 'Nothing was changed since.' : `Only there is what was done since:\n${lines.join('\n')}`,
      '',
    ].join('\n'),
  )
}
