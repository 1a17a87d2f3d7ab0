import { UsageError } from '../usage.ts'
import { decodeLog } from './decode.ts'

const maxMib = 32
const maxLines = 1_000_000
const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'does not exist',
  EISDIR: 'is a directory, not a log',
  EACCES: 'may not be read by this user',
}

const tooLarge = (name: string): UsageError =>
  new UsageError(
    `${name} has more than ${maxMib} MiB or a million lines. Pass an excerpt: tail -n 50000 FILE | steward explain`,
  )

async function readBytes(stream: AsyncIterable<Uint8Array>, name: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stream) {
    size += chunk.length
    if (size > maxMib * 1024 ** 2) throw tooLarge(name)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

/** The lines of a log. `name` is what errors call it. */
export async function readInput(stream: AsyncIterable<Uint8Array>, name: string): Promise<string[]> {
  const bytes = await readBytes(stream, name).catch((error: unknown) => {
    if (!(error instanceof Error && 'code' in error)) throw error
    const code = String(error.code)
    throw new UsageError(`${name} ${reasons[code] ?? `cannot be read (${code})`}.`)
  })
  const lines = decodeLog(bytes)?.split(/\r\n?|\n/, maxLines + 1)
  if (!lines)
    throw new UsageError(`${name} is not text. Unpack a compressed log first, or print a journal with journalctl.`)
  if (lines.length > maxLines) throw tooLarge(name)
  return lines
}
