import { createReadStream } from 'node:fs'
import { errorCode } from '@steward/bff/file-errors'
import { decodeTextFile } from '@steward/contracts'
import { CommandError } from './exit-status.ts'
import type { Translate } from './strings.ts'

const maxMib = 2

/** Reads a file, or standard input for "-". */
export async function readText(file: string, t: Translate): Promise<string> {
  const stream: AsyncIterable<Buffer> = file === '-' ? process.stdin : createReadStream(file)
  let bytes = Buffer.alloc(0)
  try {
    for await (const chunk of stream) {
      bytes = Buffer.concat([bytes, chunk])
      if (bytes.length > maxMib * 1024 ** 2) throw new CommandError('badInput', t('too-large', { file, mib: maxMib }))
    }
  } catch (error) {
    if (error instanceof CommandError) throw error
    throw new CommandError('badInput', t('unreadable', { file, reason: errorCode(error) }))
  }
  const text = decodeTextFile(bytes)
  if (text === null) throw new CommandError('badInput', t('not-text', { file }))
  return text.replaceAll(/\r\n?/g, '\n')
}
