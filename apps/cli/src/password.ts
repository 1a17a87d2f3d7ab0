import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline/promises'
import { Writable } from 'node:stream'
import { errorCode } from '@steward/bff/file-errors'
import { decodeTextFile, shortestBackupPassword } from '@steward/contracts'
import { UsageError } from './usage.ts'

/** Reads the password for a new backup. It must be typeable, in case the password file is lost with the machine. */
export async function readNewPassword(file: string | undefined): Promise<string> {
  const text = file === undefined ? await ask('Password for the backup: ') : decodeTextFile(readBytes(file))
  if (text === null || /[\0\uFFFD]/.test(text))
    throw new UsageError(
      `The password ${file === undefined ? '' : `file ${file} `}is not UTF-8 text, so it could not be typed for a restore. Save it as UTF-8.`,
    )
  const password = firstLine(text).replace(/^\uFEFF/, '')
  if (password.length < shortestBackupPassword)
    throw new UsageError(`The password must have at least ${shortestBackupPassword} characters.`)
  // Ask twice, because a typo would make the backup useless.
  if (file === undefined && process.stdin.isTTY && password !== (await ask('The same password again: ')))
    throw new UsageError('The passwords differ. Nothing was written.')
  if (password !== password.trim())
    process.stderr.write('Warning: the password begins or ends with a space, which is part of it.\n')
  return password
}

/** The passwords to try for a restore, the most likely first. */
export async function readPasswordsToTry(file: string | undefined): Promise<string[]> {
  if (file === undefined) return passwordVariants(await ask('Password of the backup: '))
  const bytes = readBytes(file)
  const text = decodeTextFile(bytes) ?? new TextDecoder('windows-1252').decode(bytes)
  return [...new Set([firstLine(text), asEarlierReleasesRead(bytes), ...passwordVariants(firstLine(text))])]
}

/**
 * Adds a hint to a wrong-password error if the password file is not UTF-8. Its encoding had to be guessed, so the
 * password may well be right.
 */
export function addEncodingHint(error: unknown, file: string | undefined): unknown {
  if (file === undefined || !(error instanceof Error) || !error.message.includes('password is wrong')) return error
  if (decodeTextFile(readBytes(file)) !== null) return error
  return new UsageError(`The password file ${file} is not UTF-8 text and does not open the backup. Save it as UTF-8.`)
}

const firstLine = (text: string) => text.split(/\r\n?|\n/)[0] ?? ''

/** Earlier releases read every password file as UTF-8, and their backups must still open. */
const asEarlierReleasesRead = (bytes: Buffer) => bytes.toString('utf8').split(/\r?\n/)[0] ?? ''

/** The forms that a password may have taken in a file that was saved on Windows or macOS. */
export function passwordVariants(password: string): string[] {
  const marked = `\uFEFF${password}`
  const utf16 = ['\r\n', '\n', ''].map((end) => Buffer.from(marked + end, 'utf16le'))
  const misread = [...utf16, Buffer.from(password, 'latin1')].map(asEarlierReleasesRead)
  const forms = [password.normalize('NFC'), password.normalize('NFD')]
  return [...new Set([password, password.trim(), `${password} `, marked, ...forms, ...misread])]
}

/** Reads one line from a pipe, or from the terminal without echo. */
async function ask(question: string): Promise<string> {
  process.stderr.write(question)
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() })
  const lines = createInterface({ input: process.stdin, output: silent, terminal: process.stdin.isTTY })
  try {
    for await (const line of lines) return line
    throw new UsageError('No password was given. Pass it in a file: --password-file FILE')
  } finally {
    lines.close()
    process.stderr.write('\n')
  }
}

function readBytes(file: string): Buffer {
  try {
    return readFileSync(file)
  } catch (error) {
    throw new UsageError(`The password file ${file} cannot be read (${errorCode(error)}).`)
  }
}
