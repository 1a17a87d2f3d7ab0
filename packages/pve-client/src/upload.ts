import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import type { UploadContent } from '@steward/pve-format'
import * as z from 'zod'
import { authHeaders, authSecrets, type PveAuth } from './auth.ts'
import { fillPath } from './form.ts'
import { parseReplyData, parseReplyEnvelope } from './reply.ts'
import type { PveTransport } from './transport.ts'
import type { TransportRequest } from './transport-request.ts'

export type Upload = {
  node: string
  storage: string
  content: UploadContent
  /** The file name as PVE stores it: letters, digits, `_`, `.` and `-`. */
  name: string
  /** The exact size of `file`. */
  bytes: number
  file: Readable
  /** Called for each chunk before it is sent. */
  onPiece?: (piece: Uint8Array) => void
  /** PVE verifies the received data against this checksum before it moves the file into place. */
  sha256?: string | undefined
  /**
   * The endpoint to upload to. The target node itself is best, because any other node copies the file there over SSH.
   */
  via: string
  signal?: AbortSignal | undefined
}

const path = '/nodes/{node}/storage/{storage}/upload'

/**
 * Streams a file to PVE, with backpressure. Returns the id of the task that moves it into place.
 *
 * @throws PveError
 */
export async function uploadFile(transport: PveTransport, auth: PveAuth, upload: Upload): Promise<string> {
  const boundary = `steward-${randomBytes(16).toString('hex')}`
  const { before, after } = frame(upload, boundary)
  const filled = fillPath(path, { node: upload.node, storage: upload.storage })
  const request: TransportRequest = {
    call: 'storageUpload',
    path: filled,
    method: 'POST',
    target: `/api2/json${filled}`,
    headers: {
      accept: 'application/json',
      'content-type': `multipart/form-data; boundary=${boundary}`,
      // PVE does not accept chunked bodies.
      'content-length': String(before.length + upload.bytes + after.length),
      ...authHeaders(auth, 'POST'),
    },
    body: between(before, upload, after),
    reading: false,
    node: upload.node,
    slow: true,
    via: upload.via,
    signal: upload.signal,
  }
  const reply = await transport.send(request)
  const context = { request, secrets: authSecrets(auth) }
  return parseReplyData(z.string(), parseReplyEnvelope(reply, context).data, reply, context)
}

/** How much is buffered for PVE before reading from the source pauses. */
const waitingBytes = 1024 * 1024

/**
 * Streams the file between the multipart header and footer. Uses events, because a promise per chunk would cost a third
 * of the time. Data that arrives while PVE is busy is sent as one chunk, which saves a quarter of the time.
 */
function between(before: Buffer, { file, onPiece }: Upload, after: Buffer): Readable {
  let waiting: Buffer[] = [before]
  let size = before.length
  let isWanted = false
  const body = new Readable({
    highWaterMark: 1,
    read() {
      isWanted = true
      passOn()
      file.resume()
    },
    destroy(error, done) {
      if (!file.readableEnded) file.destroy()
      done(error)
    },
  })
  function passOn() {
    if (!isWanted || size === 0) return
    const piece = Buffer.concat(waiting, size)
    waiting = []
    size = 0
    isWanted = false
    body.push(piece)
  }
  file.on('data', (piece: Buffer) => {
    onPiece?.(piece)
    waiting.push(piece)
    size += piece.length
    passOn()
    if (size >= waitingBytes) file.pause()
  })
  file.once('end', () => {
    body.push(Buffer.concat([...waiting, after]))
    body.push(null)
  })
  file.once('error', (error) => body.destroy(error))
  file.once('close', () => {
    if (!file.readableEnded) body.destroy(new Error('the file ended prematurely'))
  })
  return body
}

/** PVE reads the fields in this order, and none after the file (pve-http-server: src/PVE/APIServer/AnyEvent.pm). */
function frame({ content, name, sha256 }: Upload, boundary: string) {
  const fields = { content, ...(sha256 !== undefined && { 'checksum-algorithm': 'sha256', checksum: sha256 }) }
  const parts = Object.entries(fields).map(
    ([field, value]) => `--${boundary}\r\nContent-Disposition: form-data; name="${field}"\r\n\r\n${value}\r\n`,
  )
  const head = `--${boundary}\r\nContent-Disposition: form-data; name="filename"; filename="${name}"\r\nContent-Type: application/octet-stream\r\n\r\n`
  return { before: Buffer.from(parts.join('') + head), after: Buffer.from(`\r\n--${boundary}--\r\n`) }
}
