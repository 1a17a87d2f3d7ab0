import type { ServerResponse } from 'node:http'
import type { LiveMessage } from '@steward/contracts'
import { createGzipStream, compressChunk, type GzipChunk } from './gzip-chunks.ts'

/** A browser that lags behind by more than this is disconnected. It reconnects and starts with a full list. */
const maxBacklogBytes = 1_048_576
const heartbeatMs = 20_000

/**
 * The tabs of a browser share a stream for each cluster, or have one each where browsers offer no locks. More streams
 * than this in one session do not come from a user.
 */
const maxPerSession = 24

type Stream = {
  response: ServerResponse
  group: string
  session: string
  person: StreamOwner | null
  /** Null if the stream is uncompressed. */
  gzip: ReturnType<typeof createGzipStream> | null
}
/** The user whose permissions filter a stream. */
export type StreamOwner = { cluster: string; user: string }

/**
 * The open event streams. A message is serialised once for each group of streams with the same content (same poller,
 * same access).
 */
export type EventStreamHub = {
  open(
    response: ServerResponse,
    options: { group: string; session: string; person: StreamOwner | null; hello: LiveMessage; gzip?: boolean },
  ): void
  /** Whether this session has reached its limit of streams. */
  isFull(session: string): boolean
  publish(group: string, message: LiveMessage): void
  /** Closes the streams of a session that has ended. */
  closeSession(session: string): void
  /** Closes a user's streams after a change of permissions. The browser reconnects with the new permissions. */
  closeUser(owner: StreamOwner): void
  closeGroup(group: string): void
  /** The users with open streams, each once. */
  users(): StreamOwner[]
  /** How many streams of groups that start with this prefix are open. */
  watching(prefix: string): number
  closeAll(): void
}

export function createEventStreamHub(): EventStreamHub {
  const streams = new Set<Stream>()
  const heartbeat = chunkOf(': still here\n\n')
  const timer = setInterval(() => {
    for (const stream of streams) write(stream, heartbeat)
  }, heartbeatMs)
  timer.unref()

  function write(stream: Stream, chunk: Chunk) {
    if (stream.response.writableLength > maxBacklogBytes) {
      streams.delete(stream)
      stream.response.destroy()
      return
    }
    stream.response.write(stream.gzip ? stream.gzip.next(chunk.piece()) : chunk.plain)
  }
  const end = (stream: Stream) => {
    streams.delete(stream)
    stream.response.end(stream.gzip?.end())
  }

  return {
    isFull: (session) => [...streams].filter((stream) => stream.session === session).length >= maxPerSession,
    open(response, { group, session, person: owner, hello, gzip = false }) {
      const stream = { response, group, session, person: owner, gzip: gzip ? createGzipStream() : null }
      streams.add(stream)
      response.on('close', () => streams.delete(stream))
      response.on('error', () => streams.delete(stream))
      write(stream, chunkOf(frame(hello)))
    },
    publish(group, message) {
      let chunk: Chunk | null = null
      for (const stream of streams) {
        if (stream.group !== group) continue
        chunk ??= chunkOf(frame(message))
        write(stream, chunk)
      }
    },
    closeSession: (session) => [...streams].filter((stream) => stream.session === session).forEach(end),
    closeUser: ({ cluster, user }) =>
      [...streams]
        .filter(({ person: owner }) => owner !== null && owner.cluster === cluster && owner.user === user)
        .forEach(end),
    closeGroup: (group) => [...streams].filter((stream) => stream.group === group).forEach(end),
    users: () => [
      ...new Map(
        [...streams].flatMap(({ person: owner }) =>
          owner ? [[`${owner.cluster}/${owner.user}`, owner] as const] : [],
        ),
      ).values(),
    ],
    watching: (prefix) => [...streams].filter((stream) => stream.group.startsWith(prefix)).length,
    closeAll() {
      clearInterval(timer)
      for (const stream of streams) end(stream)
    },
  }
}

const frame = (message: LiveMessage) => `data: ${JSON.stringify(message)}\n\n`

type Chunk = { plain: Buffer; piece(): GzipChunk }

/** Wraps a message so that it is compressed at most once, and only if a stream needs it. */
function chunkOf(text: string): Chunk {
  const plain = Buffer.from(text)
  let piece: GzipChunk | null = null
  return { plain, piece: () => (piece ??= compressChunk(plain)) }
}
