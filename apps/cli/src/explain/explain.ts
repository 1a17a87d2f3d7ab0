import { createReadStream } from 'node:fs'
import { isLocale, locales } from '@steward/messages'
import { UsageError } from '../usage.ts'
import { readInput } from './read-input.ts'
import { formatJson, formatText, forTerminal } from './report.ts'

export async function explainCommand(
  file: string | undefined,
  { json, lang = 'en' }: { json?: boolean; lang?: string },
): Promise<void> {
  if (!isLocale(lang)) throw new UsageError(`--lang takes ${locales.join(' or ')}.`)
  const isStandardInput = file === undefined || file === '-'
  if (isStandardInput && process.stdin.isTTY)
    console.error(
      `Paste the log, then press ${process.platform === 'win32' ? 'Ctrl+Z and Enter' : 'Ctrl+D'} on an empty line.`,
    )
  const log = isStandardInput
    ? await readInput(process.stdin, 'The input')
    : await readInput(createReadStream(file), `"${forTerminal(file)}"`)
  console.log(json ? formatJson(log, lang) : formatText(log, lang))
}
