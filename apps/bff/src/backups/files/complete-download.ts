import { AppError } from '../../runtime/app-error.ts'

/** A zip archive without a comment ends with this record, which has 22 bytes. */
const zipEnd = { signature: Buffer.from('PK\x05\x06', 'latin1'), bytes: 22 }

const incomplete = () =>
  new AppError('pve-failed', 'PVE did not send the whole file. Its task “pbs-download” has the reason.')

/**
 * Passes on a download from a backup, and throws instead of ending if it is not complete. The last chunk is held back
 * until then, so that a client never has all the bytes of a broken file.
 *
 * @param expectedBytes The size of a file, or null for a zip archive.
 */
export async function* onlyIfComplete(
  source: AsyncIterable<Buffer>,
  expectedBytes: number | null,
): AsyncGenerator<Buffer, void> {
  let held: Buffer | null = null
  let tail = Buffer.alloc(0)
  let bytes = 0
  for await (const chunk of source) {
    bytes += chunk.length
    if (expectedBytes !== null && bytes > expectedBytes) throw incomplete()
    tail = Buffer.concat([tail, chunk.subarray(-zipEnd.bytes)]).subarray(-zipEnd.bytes)
    if (held) yield held
    held = chunk
  }
  const endsAsZip = tail.length === zipEnd.bytes && tail.subarray(0, 4).equals(zipEnd.signature)
  if (expectedBytes === null ? !endsAsZip : bytes !== expectedBytes) throw incomplete()
  if (held) yield held
}
