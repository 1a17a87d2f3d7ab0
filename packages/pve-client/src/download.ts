import type { Readable } from 'node:stream'
import { authHeaders, authSecrets, type PveAuth } from './auth.ts'
import { PveError } from './errors.ts'
import { encodeForm, fillPath } from './form.ts'
import { readBody } from './http-request.ts'
import { parseReplyEnvelope } from './reply.ts'
import type { PveTransport } from './transport.ts'
import type { TransportRequest } from './transport-request.ts'

export type BackupFileDownload = {
  node: string
  storage: string
  volume: string
  /** In base64, as PVE lists it. */
  filepath: string
  via: string
  signal: AbortSignal
}

const longestErrorBytes = 64 * 1024

/**
 * Streams a file from a Backup Server backup, or a directory as a zip archive. PVE sends no length, and the stream ends
 * normally even if the extraction fails, so the caller has to check that it is complete.
 *
 * @throws PveError
 */
export async function downloadBackupFile(
  transport: PveTransport,
  auth: PveAuth,
  { node, storage, volume, filepath, via, signal }: BackupFileDownload,
): Promise<Readable> {
  const path = fillPath('/nodes/{node}/storage/{storage}/file-restore/download', { node, storage })
  const request: TransportRequest = {
    call: 'backupFileDownload',
    path,
    method: 'GET',
    target: `/api2/json${path}?${encodeForm({ volume, filepath })}`,
    headers: authHeaders(auth, 'GET'),
    body: null,
    reading: true,
    node,
    slow: true,
  }
  const { statusCode, statusText, body } = await transport.stream(via, request, signal).catch((cause: unknown) => {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new PveError({ kind: 'unreachable', reason, call: request.call, path, via, cause })
  })
  if (statusCode === 200) return body
  const text = await readBody(body, longestErrorBytes, false).catch(() => '')
  const reply = { status: statusCode, reason: statusText, contentType: '', body: text, via, ms: 0, at: transport.now() }
  parseReplyEnvelope(reply, { request, secrets: authSecrets(auth) })
  throw new TypeError('a reply without status 200 was accepted')
}
