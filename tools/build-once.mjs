// npm and pnpm install from a git URL without building: they either run no scripts, or break a global install by
// running them. The command therefore builds itself on first start. This file is plain JavaScript, because Node does
// not strip types inside packages.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { createRequire } from 'node:module'
import { homedir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'

const source = join(import.meta.dirname, '..')

/**
 * Builds the bundle into the user's cache if needed, and returns its directory. The package's own directory may belong
 * to another user.
 */
export function buildOnce() {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'steward')
  const built = join(cache, digest())
  if (existsSync(built)) return built
  const work = join(cache, `work-${process.pid}`)
  process.stderr.write(
    'Steward was installed from its sources and is now being built for the first time. This takes about a minute.\n',
  )
  try {
    mkdirSync(work, { recursive: true })
    for (const name of readdirSync(source))
      if (name !== 'node_modules') cpSync(join(source, name), join(work, name), { recursive: true })
    // npm has dropped the lockfile. Without it, the build would use whichever versions are newest today.
    cpSync(join(source, 'tools/generated/pnpm-lock.yaml'), join(work, 'pnpm-lock.yaml'))
    install(work)
    execFileSync(process.execPath, [join(work, 'tools/bundle.ts')], {
      cwd: work,
      stdio: ['ignore', 'ignore', 'inherit'],
    })
    const bundle = join(work, 'dist/steward')
    linkSqlite(join(bundle, 'node_modules'))
    if (!existsSync(built)) renameSync(bundle, built)
    return built
  } catch (error) {
    const [reason] = String(error.message).split('\n')
    process.stderr.write(
      `Steward could not be built: ${reason}\nThis needs npm's registry, and 1 GB of free space in ${cache}. Then start it again.\n`,
    )
    process.exitCode = 1
    return null
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}

/** Hashes the sources, so that each release gets its own bundle. */
function digest() {
  const hash = createHash('sha256').update(source)
  const add = (folder) => {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name)
      if (entry.name === 'node_modules') continue
      if (entry.isDirectory()) add(path)
      else hash.update(readFileSync(path))
    }
  }
  for (const name of ['apps', 'packages']) add(join(source, name))
  return hash.digest('hex').slice(0, 16)
}

function install(work) {
  // Settings of the command that installed Steward, such as `global`, do not apply here.
  const kept = Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))
  const path = [dirname(process.execPath), process.env.PATH].join(delimiter)
  const wanted = ['steward', '@steward/tools...', '@steward/cli...', '@steward/bff...', '@steward/web...']
  const filters = [...wanted, '@steward/pve-simulator...'].flatMap((name) => ['--filter', name])
  execFileSync('npx', ['-y', 'pnpm@12', 'install', '--frozen-lockfile', ...filters], {
    cwd: work,
    env: { ...Object.fromEntries(kept), PATH: path, CI: 'true' },
    stdio: ['ignore', 'ignore', 'inherit'],
  })
}

/** Links the bundle to the SQLite module that the package manager installed next to the sources. */
function linkSqlite(modules) {
  const manifest = createRequire(join(source, 'steward.mjs')).resolve('better-sqlite3/package.json')
  mkdirSync(modules, { recursive: true })
  symlinkSync(dirname(manifest), join(modules, 'better-sqlite3'), 'junction')
}
