import { createHash, randomBytes } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { Params } from './check-params.ts'
import { ApiError } from './errors.ts'

/** Metadata about an uploaded file. Its content is not kept. */
export interface UploadedFile {
  readonly bytes: number
  /** Only calculated if the client wants it compared. */
  readonly sha256: string | undefined
  /** The first bytes, by which the type of an image is recognised. */
  readonly head: Buffer
}

const arrived = new Map<string, UploadedFile>()

/** Returns the uploaded file with this name, and forgets it. */
export function takeUploadedFile(tmpfilename: string): UploadedFile | undefined {
  const file = arrived.get(tmpfilename)
  arrived.delete(tmpfilename)
  return file
}

export const isUpload = (method: string, path: string): boolean =>
  method === 'POST' && /^\/nodes\/[^/]+\/storage\/[^/]+\/upload$/.test(path)

const longestHead = 4096
const headBytes = 512

/**
 * Checks the file as `qemu-img info` and `tar -t` do (pve-storage: src/PVE/Storage/Plugin.pm, file_size_info). An image
 * with a backing file could read any file of the node.
 */
export function verifyImage(name: string, path: string, { head, bytes }: UploadedFile): { virtualBytes: number } {
  const isQcow2 = head.subarray(0, 4).toString('latin1') === 'QFI\xfb'
  if (name.endsWith('.ova') && !/^[^\0]*\.ovf\0/.test(head.subarray(0, 100).toString('latin1')))
    throw new Error('ova archive has no .ovf file inside')
  if (name.endsWith('.qcow2') && !isQcow2) throw new Error('failed to query file information with qemu-img')
  if (!isQcow2 || name.endsWith('.raw')) return { virtualBytes: bytes }
  if (head.readBigUInt64BE(8) !== 0n) throw new Error(`backing file not allowed for untrusted image '${path}'!`)
  return { virtualBytes: Number(head.readBigUInt64BE(24)) }
}

/**
 * Reads a multipart upload as PVE does: some fields, then the file; anything after it is ignored. PVE first stores the
 * file in /var/tmp, which has `free` bytes available.
 */
export async function readUpload(request: IncomingMessage, free: number): Promise<Params> {
  const type = String(request.headers['content-type'] ?? '')
  const boundary = /^multipart\/form-data;\s*boundary=(\S+)$/.exec(type)?.[1]
  if (boundary === undefined) throw new ApiError(500, `upload 'Content-Type '${type}' not implemented`)
  const size = Number(request.headers['content-length'] ?? 0)
  const close = Buffer.from(`\r\n--${boundary}--`)
  let head: { params: Params; length: number } | undefined
  let before: Buffer = Buffer.alloc(0)
  let last: Buffer = Buffer.alloc(0)
  const hash = createHash('sha256')
  let begins: Buffer = Buffer.alloc(0)
  let hashed: Buffer = Buffer.alloc(0)
  let read = 0
  for await (const piece of request) {
    if (!Buffer.isBuffer(piece)) continue
    read += piece.length
    if (read > free) throw new ApiError(500, 'write to temporary file failed - No space left on device')
    let data = piece
    if (!head) {
      before = Buffer.concat([before, piece])
      head = readHead(before, boundary)
      if (!head && before.length > longestHead) throw new ApiError(500, 'upload failed')
      if (!head) continue
      data = before.subarray(head.length)
    }
    last = tail(last, data, close.length + 2)
    if (begins.length < headBytes) begins = Buffer.concat([begins, data]).subarray(0, headBytes)
    if (head.params.checksum === undefined) continue
    // The last bytes may belong to the end of the form, so they are hashed only when more data has arrived.
    const open = Buffer.concat([hashed, data])
    const keep = Math.min(open.length, close.length + 2)
    hash.update(open.subarray(0, open.length - keep))
    hashed = open.subarray(open.length - keep)
  }
  const end = last.lastIndexOf(close)
  if (!head || end < 0) throw new ApiError(500, 'upload failed')
  const rest = last.length - end
  const sum = head.params.checksum === undefined ? undefined : hash.update(hashed.subarray(0, hashed.length - rest))
  const tmpfilename = `/var/tmp/pveupload-${randomBytes(16).toString('hex')}`
  arrived.set(tmpfilename, { bytes: size - head.length - rest, sha256: sum?.digest('hex'), head: begins })
  return { ...head.params, tmpfilename }
}

const tail = (before: Buffer, data: Buffer, length: number): Buffer =>
  Buffer.from((data.length >= length ? data : Buffer.concat([before, data])).subarray(-length))

/** Parses everything before the first byte of the file; undefined if that has not fully arrived yet. */
function readHead(data: Buffer, boundary: string): { params: Params; length: number } | undefined {
  const text = data.subarray(0, longestHead).toString('latin1')
  const file = text.indexOf('; filename="')
  const end = file < 0 ? -1 : text.indexOf('\r\n\r\n', file)
  if (end < 0) return undefined
  const fields = text
    .slice(0, end)
    .split(`--${boundary}\r\n`)
    .flatMap((part) => {
      const [, name, filename, value = ''] =
        /^Content-Disposition: form-data; name="([^"]+)"(?:; filename="([^"]+)")?(?:[^]*?\r\n\r\n([^]*?)\r\n$)?/.exec(
          part,
        ) ?? []
      return name === undefined ? [] : [[name, filename ?? value] as const]
    })
  return { params: Object.fromEntries(fields), length: end + 4 }
}
