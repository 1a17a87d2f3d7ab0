import { pipeline, Readable } from 'node:stream'
import { promisify } from 'node:util'
import { createGzip, gzip } from 'node:zlib'
import { negotiate } from '@fastify/accept-negotiator'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'

const compress = promisify<Buffer | string, Buffer>(gzip)

/** A smaller response fits into one packet anyway. */
const smallestBytes = 1024
/** Compressing several larger responses at once would keep the CPU busy until connections time out. */
const largestBytes = 16 * 1024 ** 2
const compressible = /^text\/|[/+](json|xml|javascript)\b/

/** Compresses responses with gzip. Streams and the web app's precompressed files pass through unchanged. */
export function installCompression(app: FastifyInstance) {
  /**
   * Lists are cached as bytes until they change. Caching their compressed form too lets all requests share one
   * compression.
   */
  const kept = new WeakMap<Buffer, Promise<Buffer>>()
  const compressOnce = (bytes: Buffer) => {
    return kept.getOrInsertComputed(bytes, () => compress(bytes))
  }
  app.addHook('onSend', async (request, reply, payload) => {
    if (typeof payload !== 'string' && !Buffer.isBuffer(payload)) return payload
    const bytes = Buffer.byteLength(payload)
    if (bytes < smallestBytes || bytes > largestBytes || reply.hasHeader('content-encoding')) return payload
    // An ETag identifies exactly these bytes.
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

/** Streams a text that is too large to build in memory. Each piece is generated when the client is ready for it. */
export function streamText(reply: FastifyReply, pieces: Iterable<string>): FastifyReply {
  const text = Readable.from(pieces, { objectMode: false })
  varyByEncoding(reply)
  if (!mayCompress(reply.request)) return reply.send(text)
  // An error destroys both streams, and Fastify reports it from the gzip stream.
  return reply.header('content-encoding', 'gzip').send(pipeline(text, createGzip(), () => {}))
}

/**
 * Whether the response to this request may be compressed. The length of a compressed response reveals whether a guess
 * matches part of it (BREACH). That attack needs another site's page to send many guesses with the user's cookies, and
 * browsers mark such requests in `Sec-Fetch-Site`.
 */
export function mayCompress({ headers }: FastifyRequest): boolean {
  const site = headers['sec-fetch-site']
  const isOwnPage = site === undefined || site === 'same-origin' || site === 'none'
  return isOwnPage && negotiate(String(headers['accept-encoding'] ?? '').toLowerCase(), ['gzip']) === 'gzip'
}
