import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import SQLite from 'better-sqlite3'

const root = join(import.meta.dirname, '../..')
const left = new Set(['node_modules', 'dist', '.cache'])

function* filesIn(path: string): Generator<string> {
  const entries = readdirSync(path, { withFileTypes: true }).toSorted((a, b) => (a.name < b.name ? -1 : 1))
  for (const entry of entries) {
    if (left.has(entry.name) || /\.test\.tsx?$|\.tsbuildinfo$/.test(entry.name)) continue
    const inside = join(path, entry.name)
    if (entry.isDirectory()) yield* filesIn(inside)
    else yield inside
  }
}

/** Lists the files in `sources`, which are files and directories under `top`. Tests and build output are omitted. */
export const listSourceFiles = (sources: readonly string[], top = root): string[] =>
  sources.flatMap((source) => (/\.\w+$/.test(source) ? [join(top, source)] : [...filesIn(join(top, source))]))

export function hashSources(sources: readonly string[], top = root): string {
  const hash = createHash('sha256')
  for (const file of listSourceFiles(sources, top))
    hash.update(relative(top, file)).update('\0').update(readFileSync(file)).update('\0')
  return hash.digest('hex')
}

/** Runs `build` if any of the sources has changed since the last build in `folder`. */
export async function rebuildIfChanged(
  folder: string,
  sources: readonly string[],
  build: (digest: string) => Promise<void>,
): Promise<void> {
  const release = await waitForTurn()
  try {
    await buildIfChanged(folder, sources, build)
  } finally {
    release()
  }
}

/**
 * Takes the build lock, because concurrent builds would delete each other's files. The lock is also released if the
 * process is killed.
 */
async function waitForTurn(): Promise<() => void> {
  const dist = join(root, 'dist')
  mkdirSync(dist, { recursive: true })
  const lock = new SQLite(join(dist, 'build.lock'), { timeout: 0 })
  for (;;) {
    try {
      lock.exec('begin exclusive')
      return () => lock.close()
    } catch (error) {
      if (!(error instanceof SQLite.SqliteError && error.code === 'SQLITE_BUSY')) throw error
      await setTimeout(200)
    }
  }
}

async function buildIfChanged(
  folder: string,
  sources: readonly string[],
  build: (digest: string) => Promise<void>,
): Promise<void> {
  const mark = join(folder, '.made-of')
  const now = hashSources(sources)
  if (existsSync(mark) && readFileSync(mark, 'utf8') === now) return
  // No build counts as valid until the new one is complete.
  rmSync(mark, { force: true })
  // When a test starts the build, React would otherwise be built with its slow development checks.
  process.env['NODE_ENV'] = 'production'
  await build(now)
  writeFileSync(mark, now)
}
