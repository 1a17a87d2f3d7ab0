import { createCipheriv, createDecipheriv, randomBytes, scrypt } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { open } from 'node:fs/promises'
import { pipeline, Readable } from 'node:stream'
import { createGunzip, createGzip } from 'node:zlib'
import { DataError, errorCode } from '../file-errors.ts'
import { formatKeyFile } from '../secret-cipher.ts'

/**
 * The format of a backup: magic, salt, nonce, the content, and the tag of AES-256-GCM. The content is the key as a line
 * of text and then `steward.db`, compressed with gzip.
 */
const magic = Buffer.from('STEWARD1')
const saltBytes = 16
const nonceBytes = 12
const tagBytes = 16
const headBytes = magic.length + saltBytes + nonceBytes
/** The key line: 64 hex digits and a line break. */
const keyBytes = 65
const gzipStart = Buffer.from([0x1f, 0x8b, 0x08, 0x00])

/** A file that cannot be restored. */
export class BackupRefused extends DataError {
  readonly reason: 'foreign' | 'password' | 'damaged' | 'newer' | 'empty'

  constructor(reason: BackupRefused['reason'], message: string) {
    super(reason === 'damaged' ? reason : 'other', message)
    this.reason = reason
  }
}

const deriveKey = (password: string, salt: Buffer) =>
  new Promise<Buffer>((resolve, reject) =>
    scrypt(password, salt, 32, (error, key) => (error ? reject(error) : resolve(key))),
  )

/** A no-op pipeline callback: errors reach the reader of the pipeline's last stream. */
const thrownByReading = () => {}

export type BufferChunks = AsyncIterable<Buffer> | Iterable<Buffer>

export async function* encodeBackup(key: Buffer, database: BufferChunks, password: string): AsyncIterable<Buffer> {
  const salt = randomBytes(saltBytes)
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv('aes-256-gcm', await deriveKey(password, salt), nonce)
  async function* content() {
    yield Buffer.from(formatKeyFile(key))
    yield* database
  }
  yield Buffer.concat([magic, salt, nonce])
  yield* pipeline(Readable.from(content()), createGzip(), cipher, thrownByReading)
  yield cipher.getAuthTag()
}

async function readEnds(file: string): Promise<{ size: number; head: Buffer; tag: Buffer }> {
  const handle = await open(file)
  try {
    const { size } = await handle.stat()
    const read = async (position: number, length: number) =>
      (await handle.read(Buffer.alloc(length), 0, length, position)).buffer
    const head = await read(0, headBytes + gzipStart.length)
    return { size, head, tag: await read(Math.max(0, size - tagBytes), tagBytes) }
  } finally {
    await handle.close()
  }
}

/** A fingerprint that identifies a backup file. It can be computed without the password. */
export const backupFingerprintOf = async (file: string): Promise<string> => (await readEnds(file)).tag.toString('hex')

/**
 * Decrypts a backup with the first of `passwords` that fits, hands the database to `consume`, and returns the key. The
 * content is authenticated at its end, so nothing of it may be used before this resolves.
 */
export async function decodeBackup(
  file: string,
  passwords: readonly string[],
  consume: (database: AsyncIterable<Buffer>) => Promise<void>,
): Promise<Buffer> {
  const unreadable = (error: unknown) =>
    new DataError('other', `${file} cannot be read (${errorCode(error)}). Check the path and its permissions.`)
  const damaged = new BackupRefused(
    'damaged',
    `${file} is damaged or incomplete. Copy it again, or use another backup.`,
  )
  const { size, head, tag } = await readEnds(file).catch((error: unknown) => Promise.reject(unreadable(error)))
  if (!head.subarray(0, magic.length).equals(magic))
    throw new BackupRefused('foreign', `${file} is not a Steward backup.`)
  if (size <= head.length + tagBytes) throw damaged
  const decipher = (await findDecipher(head, passwords)).setAuthTag(tag)
  let keyLine = Buffer.alloc(0)
  async function* database() {
    const encrypted = createReadStream(file, { start: headBytes, end: size - tagBytes - 1 })
    const content: AsyncIterable<Buffer> = pipeline(encrypted, decipher, createGunzip(), thrownByReading)
    try {
      for await (const chunk of content) {
        const missing = keyBytes - keyLine.length
        if (missing > 0) keyLine = Buffer.concat([keyLine, chunk.subarray(0, missing)])
        yield chunk.subarray(missing)
      }
    } catch (error) {
      throw error instanceof Error && 'syscall' in error ? unreadable(error) : damaged
    }
    // The gzip stream can end before the authentication tag has been checked.
    if (!decipher.readableEnded) throw damaged
  }
  await consume(database())
  return Buffer.from(keyLine.toString().trim(), 'hex')
}

/**
 * The correct password decrypts to a gzip header, which distinguishes a wrong password from corruption later in the
 * file.
 */
async function findDecipher(head: Buffer, passwords: readonly string[]) {
  const salt = head.subarray(magic.length, magic.length + saltBytes)
  const nonce = head.subarray(headBytes - nonceBytes, headBytes)
  for (const password of passwords) {
    const key = await deriveKey(password, salt)
    const create = () => createDecipheriv('aes-256-gcm', key, nonce)
    if (create().update(head.subarray(headBytes)).equals(gzipStart)) return create()
  }
  throw new BackupRefused('password', 'The password is wrong, or the file is damaged.')
}
