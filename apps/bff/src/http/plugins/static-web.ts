import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { sendError, notFound } from './errors.ts'
import type { WebFiles } from './web-files.ts'

type Options = {
  /** If null, only the API is served. */
  files: WebFiles | null
  /** The base path below which a proxy serves Steward; empty if there is none. */
  path: string
  /** The sites that may frame an embedded board. */
  framedBy: (embed: string) => Promise<readonly string[]>
}

/**
 * Serves the built web app. Files with a hash in their name may be cached forever; HTML is revalidated each time.
 * Client-side routes return the app's HTML.
 */
export function installStaticWeb(app: FastifyInstance, { files, path, framedBy }: Options) {
  const pages = new Map(files && path !== '' ? pageNames.map((name) => [name, below(path, files, name)]) : [])
  const sendFile = (name: string, request: FastifyRequest, reply: FastifyReply) => {
    reply.header('cache-control', name.startsWith('assets/') ? 'public, max-age=31536000, immutable' : 'no-cache')
    const page = pages.get(name)
    if (page !== undefined) return reply.type('text/html; charset=utf-8').send(page)
    if (!files) return sendError(notFound(request), request, reply)
    const { type, tag, encoding, content } = files.read(name, String(request.headers['accept-encoding'] ?? ''))
    reply.header('vary', 'accept-encoding').header('etag', tag)
    if (String(request.headers['if-none-match'] ?? '').includes(tag)) return reply.code(304).send()
    if (encoding !== null) reply.header('content-encoding', encoding)
    return reply.type(type).send(content)
  }
  app.setNotFoundHandler(async (request, reply) => {
    const embed = /^\/embed\/([0-9a-f]{24})$/.exec(request.url.split('?')[0] ?? '')?.[1]
    if (embed !== undefined) allowFrames(reply, await framedBy(embed))
    return files && isPage(request)
      ? sendFile(pageOf(request), request, reply)
      : sendError(notFound(request), request, reply)
  })
  if (!files) {
    app.log.warn('the web app is not built; only the API is served')
    return
  }
  app.get('/', (request, reply) => sendFile('index.html', request, reply))
  for (const name of files.names) app.get(`/${name}`, (request, reply) => sendFile(name, request, reply))
  app.addHook('onClose', async () => files.close())
}

const pageNames = ['index.html', 'board.html']

/** Prefixes the absolute URLs in an HTML file with the base path. */
const below = (path: string, files: WebFiles, name: string) =>
  Buffer.from(
    files
      .read(name, '')
      .content.toString()
      .replaceAll(/(?<= (?:href|src)=")(?=\/)/g, path),
  )

/** Lets these origins frame an embedded board. No other page may be framed. */
function allowFrames(reply: FastifyReply, origins: readonly string[]) {
  const policy = String(reply.getHeader('content-security-policy') ?? '')
  if (origins.length === 0) return
  reply.removeHeader('x-frame-options')
  reply.header(
    'content-security-policy',
    policy.replace(/frame-ancestors [^;]*/, `frame-ancestors ${origins.join(' ')}`),
  )
}

/** Boards have a small HTML page of their own; every other URL belongs to the main app. */
const pageOf = ({ url }: FastifyRequest) =>
  /^\/(board|embed\/[^/?]+)\/?(\?|$)/.test(url) ? 'board.html' : 'index.html'

function isPage(request: FastifyRequest): boolean {
  const path = request.url.split('?')[0] ?? ''
  // Files are at the root or under /assets/. Deeper paths are pages, whose names may contain dots ("backup.nas").
  const isFile = path.startsWith('/assets/') || /^\/[^/]*\.[a-z0-9]+$/i.test(path)
  return request.method === 'GET' && !path.startsWith('/api/') && !isFile
}
