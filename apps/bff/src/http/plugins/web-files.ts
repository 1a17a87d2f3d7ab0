import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { extname, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, constants, gunzipSync, gzip, type BrotliOptions, type ZlibOptions } from 'node:zlib'
import { negotiate } from '@fastify/accept-negotiator'
import SQLite from 'better-sqlite3'

const toBrotli = promisify<Buffer, BrotliOptions, Buffer>(brotliCompress)
const toGzip = promisify<Buffer, ZlibOptions, Buffer>(gzip)

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
  '.png': 'image/png',
}

type Row = { type: string; hash: string; plain: Buffer | null; gzip: Buffer | null; brotli: Buffer | null }

/**
 * Packs the hundreds of small files of the built web app into one SQLite database, compressed in advance. Browsers accept
 * brotli only over TLS, so a gzip copy is stored too.
 */
export async function packWebFiles(
  folder: string,
  file: string,
  brotliQuality: number = constants.BROTLI_MAX_QUALITY,
): Promise<void> {
  const brotli = { params: { [constants.BROTLI_PARAM_QUALITY]: brotliQuality } }
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'))
  rmSync(file, { force: true })
  const sqlite = new SQLite(file)
  try {
    sqlite.exec('create table files (name text primary key, type text, hash text, plain blob, gzip blob, brotli blob)')
    const insert = sqlite.prepare('insert into files values (?, ?, ?, ?, ?, ?)')
    for (const name of names.toSorted()) {
      const type = types[extname(name)]
      if (type === undefined) continue
      const content = readFileSync(join(folder, name))
      const hash = createHash('sha256').update(content).digest('hex').slice(0, 20)
      if (type === 'image/png') insert.run(name, type, hash, content, null, null)
      else {
        const copies = [await toGzip(content, { level: constants.Z_BEST_COMPRESSION }), await toBrotli(content, brotli)]
        insert.run(name, type, hash, null, ...copies)
      }
    }
  } finally {
    sqlite.close()
  }
}

export type WebFile = { type: string; tag: string; encoding: 'br' | 'gzip' | null; content: Buffer }

export type WebFiles = {
  names: readonly string[]
  /** Changes with each build, so that an open page can offer to reload itself. */
  build: string
  /** Returns a file in the best encoding that the Accept-Encoding header allows. */
  read(name: string, accepted: string): WebFile
  close(): void
}

/** Opens the database that `packWebFiles` wrote. Returns null if the web app is not built. */
export function openWebFiles(file: string): WebFiles | null {
  if (!existsSync(file)) return null
  const sqlite = new SQLite(file, { readonly: true })
  // Browsers cache the files, so SQLite does not need to.
  sqlite.pragma('cache_size = 10')
  const find = sqlite.prepare<[string], Row>('select type, hash, plain, gzip, brotli from files where name = ?')
  const names = sqlite.prepare<[], string>('select name from files order by name').pluck().all()
  const hashes = sqlite.prepare<[], string>('select hash from files order by name').pluck().all()
  return {
    names,
    build: createHash('sha256').update(hashes.join()).digest('hex').slice(0, 12),
    read(name, accepted) {
      const row = find.get(name)
      if (!row) throw new Error(`the web app has no file ${name}`)
      const { type, hash } = row
      if (row.plain) return { type, tag: `"${hash}"`, encoding: null, content: row.plain }
      const encoding = negotiate(accepted.toLowerCase(), ['br', 'gzip'])
      if (encoding === 'br' && row.brotli) return { type, tag: `"${hash}-br"`, encoding, content: row.brotli }
      const zipped = row.gzip ?? Buffer.alloc(0)
      if (encoding === 'gzip') return { type, tag: `"${hash}-gz"`, encoding, content: zipped }
      return { type, tag: `"${hash}"`, encoding: null, content: gunzipSync(zipped) }
    },
    close: () => void sqlite.close(),
  }
}
