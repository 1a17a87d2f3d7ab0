import { pipeline, Readable } from 'node:stream'
import { promisify } from 'node:util'
import { createGzip, gzip } from 'node:zlib'
import { negotiate } from '@fastify/accept-negotiator'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'

const compress = promisify<Buffer | string, Buffer>(gzip)

/** A smaller reply fits into one packet anyway. */
const smallestBytes = 1024
/** Several such replies at once would keep the processor busy for longer than a connection may last. */
const largestBytes = 16 * 1024 ** 2
const compressible = /^text\/|[/+](json|xml|javascript)\b/

/**
 * Compresses replies on their way. Files of the web app have compressed copies and pass unchanged, and so do streams.
 */
export function installCompression(app: FastifyInstance) {
  /** Lists are kept as bytes until they change, and so is their compressed form: a thousand requests need one. */
  const kept = new WeakMap<Buffer, Promise<Buffer>>()
  const compressOnce = (bytes: Buffer) => {
    const known = kept.get(bytes) ?? compress(bytes)
    kept.set(bytes, known)
    return known
  }
  app.addHook('onSend', async (request, reply, payload) => {
    if (typeof payload !== 'string' && !Buffer.isBuffer(payload)) return payload
    const bytes = Buffer.byteLength(payload)
    if (bytes < smallestBytes || bytes > largestBytes || reply.hasHeader('content-encoding')) return payload
    // The tag of a file stands for exactly these bytes.
    if (reply.hasHeader('etag')) return payload
    if (!compressible.test(String(reply.getHeader('content-type') ?? ''))) return payload
    varyByEncoding(reply)
    if (!mayCompress(request)) return payload
    reply.removeHeader('content-length')
    reply.header('content-encoding', 'gzip')
    return Buffer.isBuffer(payload) ? compressOnce(payload) : compress(payload)
  })
}

function varyByEncoding(reply: FastifyReply) {
  const vary = reply.getHeader('vary')
  reply.header('vary', vary === undefined ? 'accept-encoding' : `${String(vary)}, accept-encoding`)
}

/** Sends a text that is too large to be held at once. The next piece is made when the client has room for it. */
export function sendPieces(reply: FastifyReply, pieces: Iterable<string>): FastifyReply {
  const text = Readable.from(pieces, { objectMode: false })
  varyByEncoding(reply)
  if (!mayCompress(reply.request)) return reply.send(text)
  // An error destroys both streams, and Fastify reports that of the second.
  return reply.header('content-encoding', 'gzip').send(pipeline(text, createGzip(), () => {}))
}

/**
 * Whether the reply to this request may be compressed. The length of a compressed reply tells whether a guess repeats a
 * part of it (BREACH). An attacker who reads the lengths on the network needs a page that sends many requests with guesses
 * in the name of a signed-in person, and browsers mark requests of other pages.
 */
export function mayCompress({ headers }: FastifyRequest): boolean {
  const site = headers['sec-fetch-site']
  const isOwnPage = site === undefined || site === 'same-origin' || site === 'none'
  return isOwnPage && negotiate(String(headers['accept-encoding'] ?? '').toLowerCase(), ['gzip']) === 'gzip'
}
